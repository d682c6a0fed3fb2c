// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/mvcc/index/compaction.h"

#include "cluster/server/mvcc/txn/api_error.h"

#include <algorithm>
#include <utility>

namespace raftarium::mvcc {
namespace {
constexpr std::string_view kScheduled = "scheduledCompactRev";
constexpr std::string_view kFinished = "finishedCompactRev";
constexpr std::size_t kBytesPerStep = 256 << 10;  // hashed while writes wait, in some 30 us

base::Result<std::int64_t> readRevision(Backend& backend, std::string_view name) {
    const auto value = backend.get(Bucket::meta, name);
    if (!value) return kNeverCompacted;
    const auto decoded = decodeRevision(*value);
    if (!decoded) {
        return base::Error{base::Errc::corruption,
                           "bucket meta, " + std::string(name) +
                               ": invalid revision; restore the member from a snapshot or its peers"};
    }
    return decoded->revision.main;
}
}  // namespace

base::Status Compactor::open() {
    m_targets.clear();
    m_cursor.clear();
    m_rowsRemoved = 0;
    const auto finished = readRevision(m_core.backend, kFinished);
    if (!finished) return finished.error();
    const auto scheduled = readRevision(m_core.backend, kScheduled);
    if (!scheduled) return scheduled.error();
    m_core.compactRevision = std::max(*finished, *scheduled);
    // Some of its rows may have gone before the restart, so that there is no hash.
    if (*scheduled > *finished) m_targets.push_back({*scheduled, *finished, 0, std::nullopt});
    return {};
}

base::Result<CompactResult> Compactor::schedule(const CompactOp& op) {
    if (op.revision <= m_core.compactRevision) return makeError(ApiError::compacted);
    if (op.revision > m_core.revision) return makeError(ApiError::futureRevision);
    Target target{op.revision, m_core.compactRevision, m_core.revision, std::nullopt};
    // etcd stores no hash either if the compaction before is still under way.
    if (m_targets.empty()) target.hash.emplace(m_core.compactRevision);
    m_core.compactRevision = op.revision;
    m_core.backend.put(Bucket::meta, kScheduled, RowKey({op.revision, 0}, false).view());
    m_core.bounds.compact(m_core.backend, m_core.index, op.revision);
    m_targets.push_back(std::move(target));
    m_core.addTrace(trace::CompactionScheduled{op.revision});
    return CompactResult{m_core.revision};
}

// Decides whether the compaction keeps this row, which is at or below the target. Rows come oldest first. A row that is
// not kept is removed from the index.
bool Compactor::keepRow(const DecodedRevision& row, std::string_view record) {
    KeyValueView kv;
    if (!decodeKeyValue(record, kv)) return true;
    KeyHistory* history = m_core.index.find(kv.key);
    // The index contains every row that is kept.
    if (history == nullptr || row.revision < history->front().revision()) return false;
    if (history->front().revision() < row.revision) return true;
    const bool superseded = history->size() > 1 && history->change(1).main <= m_targets.front().revision;
    const bool ended = row.tombstone && row.revision.main < m_targets.front().revision;
    if (!superseded && !ended) return true;
    history->removeFront();
    if (history->size() == 0) m_core.index.erase(history);
    return false;
}

bool Compactor::step() {
    if (m_targets.empty()) return false;
    Target& target = m_targets.front();
    const RowKey end({target.revision + 1, 0}, false);
    std::size_t looked = 0, bytes = 0;
    bool more = false;
    m_doomed.clear();
    m_core.backend.scan(Bucket::key, m_cursor, end.view(), [&](std::string_view key, std::string_view value) {
        if (looked == m_core.options.compactionRowsPerStep || bytes >= kBytesPerStep) {
            m_cursor.assign(key);
            more = true;
            return false;
        }
        ++looked;
        const auto row = decodeRevision(key);
        if (!row) return true;
        const bool kept = keepRow(*row, value);
        if (!kept) m_doomed.emplace_back(key);
        if (target.hash) {
            target.hash->add(*row, key, value, kept);
            bytes += value.size();
        }
        return true;
    });
    for (const std::string& key : m_doomed) m_core.backend.remove(Bucket::key, key);
    m_rowsRemoved += static_cast<std::int64_t>(m_doomed.size());
    m_core.figures.compactedRows += m_doomed.size();
    if (!more) finish();
    return pending();
}

void Compactor::finish() {
    const Target& target = m_targets.front();
    // Rows that a bound on versions has dropped meanwhile may have been there on other members.
    if (target.hash && m_core.bounds.newestDropRevision() <= target.current)
        m_hashes.add({target.revision, target.previous, target.hash->value()});
    m_core.backend.put(Bucket::meta, kFinished, RowKey({target.revision, 0}, false).view());
    m_core.addTrace(trace::CompactionFinished{target.revision, m_rowsRemoved});
    m_targets.pop_front();
    m_cursor.clear();
    m_rowsRemoved = 0;
}

}  // namespace raftarium::mvcc
