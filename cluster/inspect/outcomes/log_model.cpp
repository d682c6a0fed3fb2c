// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/log_model.h"

#include "cluster/inspect/outcomes/write_log_reader.h"

#include <utility>

namespace raftarium::inspect {

LogModel::LogModel(VersionTable& table, LogEvidence evidence, bool keepsValues)
    : m_table(table), m_evidence(std::move(evidence)), m_keepsValues(keepsValues) {}

base::Status LogModel::read(const LogChain& chain, raft::Index first, raft::Index last,
                            const ProgressCallback& progress, const RequestVisitor& visit) {
    WriteLogReader reader(m_table, m_evidence, m_rejections, m_keepsValues);
    wire::RequestDecoder decoder;
    base::Status status;
    const auto visited = chain.visitEntries(first, chain.lastIndex, [&](const raft::Entry& entry) {
        const auto& request = decoder.decode(entry.type == raft::EntryType::normal ? entry.data.view() : "");
        const auto entryId = static_cast<std::uint32_t>(entry.index - m_table.indexBase());
        if (progress && !progress({LoadPhase::readingWal, entry.index - first, chain.lastIndex - first + 1}))
            status = loadCanceled();
        else if (entry.index <= last)
            status = reader.add(entryId, request);
        else
            reader.noteLater(entryId, request);
        if (visit) visit(entry.index, request);
        return status.ok();
    });
    if (!visited || !status) return visited ? status : visited;
    auto log = reader.finish();
    if (!log) return log.error();
    m_log = std::move(*log);
    return {};
}

base::Result<bool> LogModel::infer(const ProgressCallback& progress, std::int64_t revision,
                                   std::int64_t compactRevision) {
    return m_inference.emplace(m_log, m_table, revision, compactRevision).run(m_evidence, progress);
}

EntryOutcome LogModel::outcome(std::uint32_t position) const {
    const WriteEntry& entry = m_log.entries[position];
    EntryOutcome outcome{m_table.indexBase() + entry.entryId, entry.minRevision, entry.changed == Known::yes};
    outcome.maxRevision = entry.maxRevision;
    outcome.mayChangeKeys = entry.changed == Known::maybe;
    outcome.mayBeRejected = (entry.outcomes & kRejected) != 0 || (entry.revokes && !outcome.changedKeys);
    if (entry.outcomes == kRejected)
        outcome.error = entry.error != 0 ? base::apiErrorText(static_cast<base::ApiError>(entry.error)) : "rejected";
    if (entry.isTxn && entry.outcomes == kSuccess) outcome.branch = TxnBranch::success;
    if (entry.isTxn && entry.outcomes == kFailure) outcome.branch = TxnBranch::failure;
    if (entry.isTxn || entry.revokes || entry.untraced != 0) return outcome;
    for (std::uint32_t i = m_log.entries[position - 1].endOp; i < entry.endOp; ++i) {
        const KeyOp& op = m_log.ops[i];
        if (op.kind == KeyOp::Kind::deletion && op.found.changed == Known::yes) ++outcome.deletedKeys;
        if (op.found.changed != Known::maybe) continue;
        outcome.deletedKeys = 0;
        break;
    }
    return outcome;
}

// The search ends at the first entry that sets the key in each of its possible outcomes. A deletion counts even if it
// changed nothing, because the key is absent afterward either way.
LogModel::LastWrites LogModel::lastWrites(std::uint32_t keyId) const {
    LastWrites last;
    std::uint32_t position = 0;
    unsigned undecided = 0;  // the entry's outcomes in which no later operation replaces the key
    const auto writes = m_inference->writesOf(keyId);
    for (auto each = writes.rbegin(); each != writes.rend(); ++each) {
        const KeyOp& op = m_log.ops[*each];
        if (std::exchange(position, op.entry) != op.entry) undecided = m_log.entries[op.entry].outcomes;
        const bool deletes = op.kind == KeyOp::Kind::deletion;
        const bool runsWithBranch = !op.nested && op.cause != DeletionCause::lease;
        if ((undecided & op.branch()) == 0 || !(op.mayWrite() || (deletes && runsWithBranch))) continue;
        last.ops.push_back(&op);
        const bool setsValue = deletes || op.value != nullptr;
        if (setsValue && (runsWithBranch || op.found.changed == Known::yes)) undecided &= ~unsigned{op.branch()};
        last.mayBeOlder = undecided != 0;
        if (!last.mayBeOlder) break;
    }
    return last;
}

}  // namespace raftarium::inspect
