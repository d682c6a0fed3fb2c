// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/wal_versions.h"

#include "cluster/inspect/outcomes/inference.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/write_log_reader.h"
#include "cluster/inspect/wal/log_chain.h"
#include "cluster/mvcc/index/key_index.h"

#include <algorithm>

namespace raftarium::inspect::history {

namespace {

// Returns how a request deleted a key. Nested transactions are not examined.
DeletionCause causeOfDeletion(const mvcc::Request& request, TxnBranch branch, std::string_view key) {
    const auto ofRange = [](const mvcc::DeleteOp& op) {
        return op.range.end.empty() ? DeletionCause::request : DeletionCause::range;
    };
    if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&request)) return ofRange(*deletion);
    const auto* txn = std::get_if<mvcc::TxnOp>(&request);
    if (!txn) return DeletionCause::lease;
    for (const mvcc::Operation& operation : branch == TxnBranch::success ? txn->success : txn->failure)
        if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op);
            deletion && mvcc::contains(deletion->range, key))
            return ofRange(*deletion);
    return DeletionCause::request;
}

class WalVersions {
public:
    WalVersions(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store,
                const ProgressCallback& progress)
        : m_builder(builder), m_info(builder.info()), m_rowCount(rowCount), m_store(store), m_progress(progress) {
        (void)store.withStore([this](ReplayedStore& replayed) {
            m_index = replayed.startIndex();
            m_revision = replayed.startRevision();
            m_compactRevision = replayed.startCompactRevision();
            m_dropsVersions = replayed.backend().get(mvcc::Bucket::keyBounds, "dropped").has_value();
        });
        for (std::size_t i = rowCount; i < builder.versions().size(); ++i)
            m_backupRevisions[builder.versions()[i].keyId] = builder.versions()[i].revision;
    }

    base::Status run(std::vector<const MemberLog*> logs, raft::Index backupIndex) {
        const raft::Index last = m_store.info().replayedIndex;
        const LogChain chain = LogChain::through(last, logs);
        raft::Index first = chain.spans.empty() ? last + 1 : chain.spans.front().first;
        for (const auto& [from, to] : chain.discarded())
            if (from <= m_index) first = std::max(first, to + 1);
        for (const LogSpan& span : chain.spans)
            m_info.termStarts.insert(span.log->termStarts.begin(), span.log->termStarts.end());
        m_builder.indexBase() = last - std::min<raft::Index>(last, UINT32_MAX - 1);

        // The committed entries before a gap cannot be placed, but their values are still worth offering.
        LogChain fragments{{}, std::max({raft::Index{1}, backupIndex, m_builder.indexBase()})};
        std::ranges::sort(logs, {}, &MemberLog::firstIndex);
        for (const MemberLog* log : logs) {
            const LogSpan span{log, std::max(log->firstIndex, fragments.lastIndex + 1),
                               std::min({log->lastIndex, first - 1, m_index})};
            if (span.first > span.last || m_compactRevision == 0) continue;
            fragments.spans.push_back(span);
            fragments.lastIndex = span.last;
        }
        auto early =
            fragments.spans.empty() ? WriteLog() : read(fragments, fragments.spans.front().first, fragments.lastIndex);
        if (!early) return early.error();
        auto log = read(chain, first, last);
        if (!log) return log.error();

        m_builder.freeKeyTable();
        const bool startsEmpty = first <= 2 && LogChain::after(0, 0, logs).lastIndex >= last;
        Inference inference(*log, m_builder, m_revision, m_compactRevision);
        const auto consistent = m_info.partial || m_dropsVersions ? false : inference.run(startsEmpty, m_progress);
        if (!consistent) return consistent.error();
        if (*consistent) {
            m_info.completeFrom = std::min(m_info.completeFrom, log->entries.front().maxRevision);
            m_info.oldestRevision = std::min(m_info.oldestRevision, log->entries.front().minRevision);
        } else if (!log->ops.empty()) {
            m_info.warnings.push_back({RAFTARIUM_TEXT("History",
                                                      "The WAL does not account for the rows in the database, so the "
                                                      "outcome of its older writes is unknown."),
                                       {}});
        }
        if (!early->ops.empty())
            m_info.warnings.push_back(
                {RAFTARIUM_TEXT("History",
                                "The WAL has a gap before index {0}, so the outcome of earlier writes is unknown."),
                 {first}});
        addUnplaced(*early, inference);
        *consistent ? addInferred(*log, inference) : addUnplaced(*log, inference);
        return {};
    }

private:
    base::Result<WriteLog> read(const LogChain& chain, raft::Index first, raft::Index last) {
        WriteLogReader reader(m_builder, m_store);
        wire::RequestDecoder decoder;
        base::Status status;
        const auto visited = chain.visitEntries(first, last, [&](const raft::Entry& entry) {
            const wire::DecodedRequest& request =
                decoder.decode(entry.type == raft::EntryType::normal ? entry.data.view() : "");
            const auto entryId = static_cast<std::uint32_t>(entry.index - m_builder.indexBase());
            if (m_progress && !m_progress({LoadPhase::readingWal, entry.index - first, last - first + 1})) {
                status = loadCanceled();
            } else if (entry.index <= m_index) {
                status = reader.add(entryId, request);
            } else {
                reader.noteLater(entryId, request);
                if (const auto outcome = m_store.outcome(entry.index)) attributeReplayed(entryId, request, *outcome);
            }
            return status.ok();
        });
        if (!visited || !status) return (visited ? status : visited).error();
        return reader.finish();
    }

    template <typename Visitor>
    void visitRowsAt(std::int64_t revision, Visitor visit) {
        // The revisions are asked for in ascending order, twice over.
        auto& rows = m_builder.versions();
        if (m_nextRow > 0 && rows[m_nextRow - 1].revision >= revision) m_nextRow = 0;
        for (; m_nextRow < m_rowCount && rows[m_nextRow].revision <= revision; ++m_nextRow)
            if (rows[m_nextRow].revision == revision) visit(rows[m_nextRow]);
    }

    void attributeReplayed(std::uint32_t entryId, const wire::DecodedRequest& request, const EntryOutcome& outcome) {
        if (!outcome.changedKeys) return;
        visitRowsAt(outcome.revision, [&](HistoryVersion& row) {
            row.entryId = entryId;
            row.userId = m_builder.userId(request.caller.user);
            if (row.deleted) row.cause = causeOfDeletion(request.store, outcome.branch, m_builder.key(row.keyId));
            if (const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request.store))
                row.leaseId = m_builder.leaseId(revocation->id);
        });
    }

    void attributeInferred(const WriteLog& log, std::uint32_t position, const Inference& inference) {
        const WriteEntry& entry = log.entries[position];
        if (entry.changed != Known::yes || entry.minRevision != entry.maxRevision) return;
        const auto end = log.ops.begin() + entry.endOp;
        visitRowsAt(entry.minRevision, [&](HistoryVersion& row) {
            row.entryId = entry.entryId;
            row.userId = entry.userId;
            for (auto op = std::ranges::lower_bound(log.ops.begin() + log.entries[position - 1].endOp, end, row.keyId,
                                                    {}, &KeyOp::keyId);
                 op != end && op->keyId == row.keyId; ++op) {
                if (op->found.changed != Known::yes || row.deleted != (op->kind == KeyOp::Kind::deletion)) continue;
                row.cause = op->cause;
                if (row.deleted) row.leaseId = op->leaseId;
                row.followsBackup =
                    isInBackup(row.keyId, inference.guardOf(static_cast<std::uint32_t>(op - log.ops.begin())));
            }
        });
    }

    bool isInBackup(std::uint32_t keyId, std::int64_t revision) const {
        const auto found = m_backupRevisions.find(keyId);
        return found != m_backupRevisions.end() && found->second == revision;
    }

    // Returns null if the write is not worth listing.
    HistoryVersion* addVersion(const KeyOp& op, const WriteEntry& entry, std::int64_t min, std::int64_t max,
                               bool certain) {
        const bool deletes = op.kind == KeyOp::Kind::deletion;
        m_wasPut.resize(m_builder.keyCount());
        // A range covers many keys that were created only later.
        if (min > max || (deletes && !certain && op.cause != DeletionCause::request && !m_wasPut[op.keyId] &&
                          !m_backupRevisions.contains(op.keyId)))
            return nullptr;
        if (!deletes) m_wasPut[op.keyId] = true;
        min = std::max(min, max - UINT32_MAX);
        m_builder.versions().push_back(HistoryVersion{.value = op.value,
                                                      .revision = min,
                                                      .revisionSpread = static_cast<std::uint32_t>(max - min),
                                                      .valueBytes = op.valueBytes,
                                                      .keyId = op.keyId,
                                                      .leaseId = op.leaseId,
                                                      .entryId = entry.entryId,
                                                      .userId = entry.userId,
                                                      .origin = ChangeOrigin::walCompacted,
                                                      .cause = op.cause,
                                                      .layer = HistoryVersion::Layer::inferred,
                                                      .deleted = deletes,
                                                      .uncertain = !certain,
                                                      .keepsLease = op.keepsLease});
        return &m_builder.versions().back();
    }

    void addUnplaced(const WriteLog& log, const Inference& inference) {
        const std::int64_t start = m_info.hasGap() ? m_info.backupRevision : 1;
        for (const KeyOp& op : log.ops)
            if (op.kind != KeyOp::Kind::compare &&
                addVersion(op, log.entries[op.entry], start + 1,
                           std::min(m_info.completeFrom, inference.storedFrom(op.keyId) - 1), false))
                m_info.oldestRevision = std::min(m_info.oldestRevision, start);
    }

    void addInferred(WriteLog& log, const Inference& inference) {
        for (std::uint32_t position = 1; position < log.entries.size(); ++position)
            attributeInferred(log, position, inference);
        for (std::uint32_t i = 0; i < log.ops.size(); ++i) {
            const KeyOp& op = log.ops[i];
            if (!op.mayWrite()) continue;
            // A write that may be a stored row is not certain to be another version.
            const std::int64_t max = inference.maxCreated(op.entry), stored = inference.storedFrom(op.keyId);
            const bool certain = op.found.changed == Known::yes && max < stored;
            const std::int64_t min =
                std::max(inference.minCreated(op.entry), m_backupRevisions.empty() ? 0 : m_info.backupRevision + 1);
            HistoryVersion* version = addVersion(op, log.entries[op.entry], min, std::min(max, stored - 1), certain);
            if (!version) continue;
            version->existed = op.found.existed == Known::yes;
            version->followsBackup = certain && isInBackup(op.keyId, inference.guardOf(i));
            if (version->deleted || op.found.existed != Known::no) continue;
            version->version = 1;
            if (version->exact()) version->createRevision = version->revision;
        }
        for (auto& [position, deletion] : log.untraced) {
            const WriteEntry& entry = log.entries[position];
            if (entry.changed == Known::no || (entry.untraced & entry.outcomes) == 0) continue;
            m_info.untracedDeletions.push_back({m_builder.indexBase() + entry.entryId, inference.minCreated(position),
                                                inference.maxCreated(position), std::move(deletion.key),
                                                std::move(deletion.rangeEnd)});
        }
    }

    HistoryBuilder& m_builder;
    HistoryInfo& m_info;
    std::size_t m_rowCount, m_nextRow = 0;
    const OfflineStore& m_store;
    const ProgressCallback& m_progress;
    // These describe the store's database. Later entries were replayed, so their outcomes are known.
    raft::Index m_index = 0;
    std::int64_t m_revision = 1, m_compactRevision = 0;
    bool m_dropsVersions = false;
    std::unordered_map<std::uint32_t, std::int64_t> m_backupRevisions;  // of each key's last version there
    std::vector<bool> m_wasPut;
};

}  // namespace

base::Status addWalVersions(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store,
                            const std::vector<const MemberLog*>& logs, raft::Index backupIndex,
                            const ProgressCallback& progress) {
    return WalVersions(builder, rowCount, store, progress).run(logs, backupIndex);
}

}  // namespace raftarium::inspect::history
