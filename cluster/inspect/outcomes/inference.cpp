// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/inference.h"

#include "cluster/common/base/audit.h"
#include "cluster/inspect/outcomes/write_log_audit.h"

#include <algorithm>
#include <numeric>

namespace raftarium::inspect {

Inference::Inference(WriteLog& log, VersionTable& table, std::int64_t revision, std::int64_t compactRevision)
    : m_entries(log.entries),
      m_ops(log.ops),
      m_table(table),
      m_versions(table.versions()),
      m_revision(revision),
      m_compactRevision(compactRevision) {
    const auto group = [&](const auto& all, const auto& wanted) {
        ByKey grouped{std::vector<std::uint32_t>(table.keyCount() + 2), {}};
        for (const auto& each : all)
            if (wanted(each)) ++grouped.starts[each.keyId + 2];
        std::partial_sum(grouped.starts.begin(), grouped.starts.end(), grouped.starts.begin());
        grouped.items.resize(grouped.starts.back());
        for (std::uint32_t i = 0; i < all.size(); ++i)
            if (wanted(all[i])) grouped.items[grouped.starts[all[i].keyId + 1]++] = i;
        return grouped;
    };
    m_isLastUse.resize(m_ops.size());
    std::vector<bool> seen(table.keyCount());
    for (std::size_t i = m_ops.size(); i-- > 0; seen[m_ops[i].keyId] = true) m_isLastUse[i] = !seen[m_ops[i].keyId];
    m_writes = group(m_ops, [](const KeyOp& op) { return op.kind != KeyOp::Kind::compare; });
    m_rows = group(m_versions, [&](const HistoryVersion& row) {
        return row.layer == HistoryVersion::Layer::stored && row.revision <= revision && revision != kNoRevisionLimit;
    });
}

base::Result<bool> Inference::run(const LogEvidence& evidence, const ProgressCallback& progress) {
    std::int64_t min = m_revision == kNoRevisionLimit ? 1 : m_revision;
    for (auto entry = m_entries.rbegin(); entry != m_entries.rend(); ++entry) {
        entry->minRevision = std::max<std::int64_t>(1, min--);
        entry->maxRevision = m_revision;
    }
    if (evidence.startsEmpty) narrow(0, 1, 1);
    if (evidence.maxStartRevision > 0) narrow(0, 1, evidence.maxStartRevision);
    if (!converge(progress) || (evidence.assumes && !m_contradiction && !assumeGuardRuns(progress)))
        return loadCanceled();
    if (!m_contradiction) return true;

    for (WriteEntry& entry : m_entries) {
        entry.outcomes = kSuccess | kFailure | kRejected;
        entry.changed = Known::maybe;
        entry.minRevision = 1;
        entry.maxRevision = m_revision;
    }
    for (KeyOp& op : m_ops) op.found = KeyOp::Findings();
    return false;
}

bool Inference::converge(const ProgressCallback& progress) {
    constexpr std::uint64_t kMaxPasses = 40;  // stopping early leaves entries uncertain, but never wrong
    m_learned = true;
    for (std::uint64_t pass = 0; pass < kMaxPasses && !m_contradiction && std::exchange(m_learned, false); ++pass) {
        if (progress && !progress({LoadPhase::replaying, pass, pass + 2})) return false;
        forward();
        backward();
    }
    if (!m_contradiction && !m_learned) RAFTARIUM_AUDIT(auditRevisions(m_entries));
    return true;
}

// A client that uses compare-and-swap names the revision of the key's previous put. Returns the puts and revisions for
// which several such claims in a row match the distances in the log exactly.
std::vector<std::pair<std::uint32_t, std::int64_t>> Inference::findGuardRuns() const {
    constexpr std::size_t kMinRun = 6, kMargin = 2;  // the ends of a run can match by chance
    std::vector<std::pair<std::uint32_t, std::int64_t>> accepted, run;
    const auto endRun = [&] {
        for (std::size_t i = kMargin; run.size() >= kMinRun && i + kMargin < run.size(); ++i)
            if (const KeyOp& op = m_ops[run[i].first];
                m_entries[op.entry].changed == Known::maybe || minCreated(op.entry) != maxCreated(op.entry))
                accepted.push_back(run[i]);
        run.clear();
    };
    std::int64_t possibleRevisions = 0, offset = 0;
    for (std::uint32_t entry = 1; entry < m_entries.size(); ++entry) {
        if (m_entries[entry].changed == Known::no) continue;
        ++possibleRevisions;
        if (m_entries[entry].endOp == m_entries[entry - 1].endOp) continue;
        // Key IDs depend on the other evidence, so choosing by name gives every command the same runs.
        std::uint32_t op = m_entries[entry - 1].endOp;
        for (std::uint32_t i = op + 1; i < m_entries[entry].endOp; ++i)
            if (m_table.key(m_ops[i].keyId) >= m_table.key(m_ops[op].keyId)) op = i;
        const std::uint32_t keyId = m_ops[op].keyId;
        if (m_ops[op].kind != KeyOp::Kind::put || !m_ops[op].mayWrite()) continue;
        const auto later = m_writes[keyId].subspan(writesBefore(keyId, entry + 1).size());
        const auto next = std::ranges::find_if(later, [this](std::uint32_t each) { return m_ops[each].mayWrite(); });
        const std::int64_t claimed = next == later.end() ? 0 : guardOf(*next);
        if (!canCreate(op, claimed, nullptr)) continue;
        if (std::exchange(offset, claimed - possibleRevisions) != claimed - possibleRevisions) endRun();
        run.emplace_back(op, claimed);
    }
    endRun();
    return accepted;
}

bool Inference::assumeGuardRuns(const ProgressCallback& progress) {
    const auto claims = findGuardRuns();
    if (claims.empty()) return true;
    std::deque<WriteEntry> provenEntries = m_entries;
    std::vector<KeyOp::Findings> provenOps(m_ops.size());
    std::ranges::transform(m_ops, provenOps.begin(), &KeyOp::found);
    for (const auto& [op, revision] : claims) {
        setChanged(m_ops[op].entry, Known::yes);
        narrow(m_ops[op].entry, revision, revision);
    }
    if (!converge(progress)) return false;
    if (!std::exchange(m_contradiction, false)) {
        RAFTARIUM_AUDIT(auditNarrowing(provenEntries, m_entries));
        return true;
    }
    m_entries = std::move(provenEntries);
    for (std::size_t i = 0; i < m_ops.size(); ++i) m_ops[i].found = provenOps[i];
    return true;
}

void Inference::narrow(std::uint32_t entry, std::int64_t min, std::int64_t max) {
    WriteEntry& known = m_entries[entry];
    if (min <= known.minRevision && max >= known.maxRevision) return;
    known.minRevision = std::max(known.minRevision, min);
    known.maxRevision = std::min(known.maxRevision, max);
    m_learned = true;
    m_contradiction = m_contradiction || known.minRevision > known.maxRevision;
}

void Inference::countRevisions(std::uint32_t entry) {
    const WriteEntry &before = m_entries[entry - 1], &after = m_entries[entry];
    if (after.minRevision > before.maxRevision) setChanged(entry, Known::yes);
    if (after.maxRevision <= before.minRevision) setChanged(entry, Known::no);
    const int least = after.changed == Known::yes ? 1 : 0, most = after.changed == Known::no ? 0 : 1;
    narrow(entry, before.minRevision + least, before.maxRevision + most);
    narrow(entry - 1, after.minRevision - most, after.maxRevision - least);
}

void Inference::keepOutcomes(std::uint32_t entry, unsigned outcomes) {
    std::uint8_t& known = m_entries[entry].outcomes;
    m_learned = m_learned || (known & ~outcomes) != 0;
    known = static_cast<std::uint8_t>(known & outcomes);
    m_contradiction = m_contradiction || known == 0;
}

void Inference::setChanged(std::uint32_t entry, Known changed) {
    const Known before = std::exchange(m_entries[entry].changed, changed);
    if (before != changed) (before == Known::maybe ? m_learned : m_contradiction) = true;
}

void Inference::setChanged(KeyOp& op, Known changed) {
    if (op.found.changed == changed) return;
    (op.found.changed == Known::maybe ? m_learned : m_contradiction) = true;
    op.found.changed = changed;
    if (changed != Known::yes) return;
    keepOutcomes(op.entry, op.branch());
    setChanged(op.entry, Known::yes);
}

std::span<const std::uint32_t> Inference::writesBefore(std::uint32_t keyId, std::uint32_t entry) const {
    const auto all = m_writes[keyId];
    return {all.begin(), std::ranges::lower_bound(all, m_entries[entry - 1].endOp)};
}

std::span<const std::uint32_t> Inference::rowsAfter(std::uint32_t keyId, std::int64_t revision) const {
    const auto all = m_rows[keyId];
    return {std::ranges::partition_point(all, [&](std::uint32_t row) { return m_versions[row].revision <= revision; }),
            all.end()};
}

std::int64_t Inference::storedFrom(std::uint32_t keyId) const {
    return std::min(m_compactRevision + 1,
                    m_rows[keyId].empty() ? INT64_MAX : m_versions[m_rows[keyId].front()].revision);
}

std::int64_t Inference::guardOf(std::uint32_t op) const {
    if (op == 0 || m_ops[op].inFailure) return 0;
    const KeyOp &write = m_ops[op], &before = m_ops[op - 1];
    const bool guards = before.entry == write.entry && before.keyId == write.keyId &&
                        before.target == mvcc::CompareTarget::mod && before.result == mvcc::CompareResult::equal;
    return guards ? before.number : 0;
}

// Without a row, any put qualifies.
bool Inference::canCreate(std::uint32_t op, std::int64_t revision, const HistoryVersion* row) const {
    const KeyOp& write = m_ops[op];
    if (!write.mayWrite() || (write.kind == KeyOp::Kind::deletion) != (row && row->deleted) ||
        revision < minCreated(write.entry) || revision > maxCreated(write.entry) || revision <= guardOf(op))
        return false;
    if (!row || row->deleted) return true;
    return (write.value == nullptr || (write.valueHash == row->valueHash && write.valueBytes == row->valueBytes)) &&
           (write.keepsLease || write.leaseId == row->leaseId) &&
           write.found.existed != (row->version == 1 ? Known::yes : Known::no);
}

}  // namespace raftarium::inspect
