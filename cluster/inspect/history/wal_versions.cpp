// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/wal_versions.h"

#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/store_evidence.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>
#include <map>
#include <set>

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

// The store's rows show one outcome of each request that etcd may or may not have applied. From the first such request
// on, PossibleWrites adds the writes of the other outcomes, and the revisions that etcd may have given to each entry.
class PossibleWrites {
public:
    using Rows = std::vector<HistoryVersion*>;

    PossibleWrites(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store)
        : m_builder(builder), m_rowCount(rowCount), m_store(store) {
        m_status = store.withStore([this](ReplayedStore& replayed) { m_first = replayed.possible().firstIndex(); });
    }

    const base::Status& status() const { return m_status; }

    // Takes each replayed entry in order, with the rows that the replay wrote for it.
    void add(const wire::DecodedRequest& request, const EntryOutcome& replayed, const Rows& rows) {
        if (m_first == 0 || replayed.index < m_first || !m_status) return;
        std::optional<EntryOutcome> certain;
        m_status = m_store.withStore([&](ReplayedStore& store) { certain = store.certainOutcome(replayed.index); });
        if (!certain) return;
        const std::int64_t before = replayed.revision - (replayed.changedKeys ? 1 : 0);
        if (m_max == 0) startAt(before);

        m_write = HistoryVersion{.revision = before + 1,
                                 .entryId = static_cast<std::uint32_t>(replayed.index - m_builder.indexBase()),
                                 .userId = m_builder.userId(request.caller.user),
                                 .origin = ChangeOrigin::walCompacted};
        m_isCommitted = replayed.origin != ChangeOrigin::walBeyondCommit;
        m_isExact = !replayed.mayBeRejected && !certain->mayBeRejected && !certain->mayChangeKeys;
        m_rows.clear();
        for (HistoryVersion* row : rows) m_rows[row->keyId] = row;
        if (certain->error.empty()) addRequest(request.store, *certain);
        for (const HistoryVersion* row : rows) track(*row);

        m_builder.setRevisionBounds(m_write.entryId, m_min + 1, m_max + 1);
        m_min = certain->revision;
        m_max = std::max(certain->revision, certain->maxRevision);
    }

private:
    struct Key {
        std::uint32_t id = 0;
        std::set<std::uint32_t> leases;  // that it may have; 0 stands for none
        bool isOpen = false;             // its state may differ from the replay's
    };

    void startAt(std::int64_t revision) {
        m_min = m_max = revision;
        const auto& rows = m_builder.versions();
        for (std::size_t i = 0; i < m_rowCount && rows[i].revision <= revision; ++i) track(rows[i]);
    }

    void track(const HistoryVersion& version) {
        const std::string_view name = m_builder.key(version.keyId);
        if (!version.uncertain) m_keys.erase(name);
        if (version.deleted && !m_keys.contains(name)) return;
        Key& key = m_keys[name];
        key.id = version.keyId;
        key.isOpen = version.uncertain;
        if (!version.deleted) addLease(name, version.leaseId);
    }

    void addLease(std::string_view name, std::uint32_t lease) {
        m_keys[name].leases.insert(lease);
        if (lease != 0) m_leaseKeys[lease].insert(name);
    }

    // Here and below, `runs` means that an operation ran for certain.
    void addRequest(const mvcc::Request& request, const EntryOutcome& certain) {
        const bool applied = !certain.mayBeRejected && m_isCommitted;
        if (const auto* op = std::get_if<mvcc::PutOp>(&request)) addPut(*op);
        if (const auto* op = std::get_if<mvcc::DeleteOp>(&request)) addDeletion(op->range, applied);
        if (const auto* op = std::get_if<mvcc::LeaseRevokeOp>(&request)) addRevocation(op->id, applied);
        struct Branch {
            const std::vector<mvcc::Operation>* operations;
            bool runs;
        };
        std::vector<Branch> branches;
        const auto enter = [&branches](const mvcc::TxnOp& txn, TxnBranch taken, bool runs) {
            if (txn.compares.empty()) taken = TxnBranch::success;
            if (taken != TxnBranch::failure) branches.push_back({&txn.success, runs && taken != TxnBranch::none});
            if (taken != TxnBranch::success) branches.push_back({&txn.failure, runs && taken != TxnBranch::none});
        };
        if (const auto* txn = std::get_if<mvcc::TxnOp>(&request)) enter(*txn, certain.branch, applied);
        for (std::size_t i = 0; i < branches.size(); ++i) {
            const Branch branch = branches[i];
            for (const mvcc::Operation& operation : *branch.operations) {
                if (const auto* op = std::get_if<mvcc::PutOp>(&operation.op)) addPut(*op);
                if (const auto* op = std::get_if<mvcc::DeleteOp>(&operation.op)) addDeletion(op->range, branch.runs);
                if (const auto* nested = std::get_if<mvcc::NestedTxn>(&operation.op); nested && *nested)
                    enter(**nested, TxnBranch::none, branch.runs);
            }
        }
    }

    void addDeletion(const mvcc::KeyRange& range, bool runs) {
        std::vector<std::string_view> names;
        for (auto key = m_keys.lower_bound(range.key); key != m_keys.end() && mvcc::contains(range, key->first); ++key)
            names.push_back(key->first);
        for (const std::string_view name : names)
            erase(m_keys[name], range.end.empty() ? DeletionCause::request : DeletionCause::range, 0, runs);
    }

    void addRevocation(std::int64_t id, bool runs) {
        const std::uint32_t lease = m_builder.leaseId(id);
        for (const std::string_view name : runs ? std::exchange(m_leaseKeys[lease], {}) : m_leaseKeys[lease])
            if (const auto key = m_keys.find(name); key != m_keys.end() && key->second.leases.contains(lease))
                erase(key->second, DeletionCause::lease, lease, runs && key->second.leases.size() == 1);
    }

    void erase(const Key& key, DeletionCause cause, std::uint32_t lease, bool runs) {
        if (const auto row = m_rows.find(key.id); row != m_rows.end() && row->second->deleted) {
            if (runs) row->second->uncertain = false;
            return;
        }
        if (m_isExact && (!key.isOpen || m_rows.contains(key.id))) return;
        HistoryVersion deletion = m_write;
        deletion.keyId = key.id;
        deletion.leaseId = lease;
        deletion.cause = cause;
        deletion.deleted = true;
        deletion.uncertain = !runs;
        m_builder.addPossible(deletion);
        track(deletion);
    }

    void addPut(const mvcc::PutOp& op) {
        if (m_isExact || op.key.empty()) return;
        HistoryVersion put = m_write;
        put.keyId = m_builder.keyId(op.key);
        put.leaseId = m_builder.leaseId(op.lease);
        put.uncertain = true;
        const std::string_view name = m_builder.key(put.keyId);
        if ((op.ignoreValue || op.ignoreLease) && !m_keys.contains(name)) return;
        if (op.ignoreLease) put.leaseId = *m_keys[name].leases.rbegin();
        track(put);
        const auto row = m_rows.find(put.keyId);
        if (op.ignoreValue || (row != m_rows.end() && row->second->hasValue() &&
                               std::string_view(row->second->value, row->second->valueBytes) == op.value))
            return;
        const auto value = m_builder.copyValue(op.value);
        if (!value) {
            m_status = value.error();
            return;
        }
        put.value = value->empty() ? "" : value->data();
        put.valueBytes = static_cast<std::uint32_t>(value->size());
        m_builder.addPossible(put);
    }

    HistoryBuilder& m_builder;
    std::size_t m_rowCount;
    const OfflineStore& m_store;
    base::Status m_status;
    std::uint64_t m_first = 0;
    std::int64_t m_min = 0, m_max = 0;       // etcd's revision before the current entry
    std::map<std::string_view, Key> m_keys;  // that may exist
    std::unordered_map<std::uint32_t, std::set<std::string_view>> m_leaseKeys;  // that have had the lease
    // These describe the current entry.
    HistoryVersion m_write;
    std::map<std::uint32_t, HistoryVersion*> m_rows;  // the last of each key
    bool m_isExact = true, m_isCommitted = true;
};

class WalVersions {
public:
    WalVersions(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store,
                const ProgressCallback& progress)
        : m_builder(builder), m_info(builder.info()), m_rowCount(rowCount), m_store(store), m_progress(progress) {
        for (std::size_t i = rowCount; i < builder.versions().size(); ++i)
            m_backupRevisions[builder.versions()[i].keyId] = builder.versions()[i].revision;
    }

    base::Status run(const std::vector<const MemberLog*>& logs, const OfflineStore* backup) {
        DatabaseLog main(m_builder, m_store, logs, backup, true);

        // The committed entries before a gap cannot be placed, but their values are still worth offering.
        const LogChain fragments = fragmentsBefore(main, logs, backup ? backup->info().replayedIndex : 0);
        LogModel early(m_builder, {.assumes = false}, true);
        base::Status status =
            fragments.spans.empty() ? base::Status() : early.read(fragments, 0, fragments.lastIndex, m_progress);
        PossibleWrites possible(m_builder, m_rowCount, m_store);
        if (status)
            status = main.read(m_progress, [&](raft::Index index, const wire::DecodedRequest& request) {
                const auto outcome = index > main.last ? m_store.outcome(index) : std::nullopt;
                if (!outcome) return;
                const auto entryId = static_cast<std::uint32_t>(index - m_builder.indexBase());
                possible.add(request, *outcome, attributeReplayed(entryId, request, *outcome));
            });
        if (status) status = possible.status();
        if (status && backup != nullptr) status = attributeOlderRows(*backup, logs);
        if (!status) return status;
        m_builder.freeKeyTable();

        const auto consistent = main.infer(m_progress);
        if (!consistent) return consistent.error();
        const WriteLog& log = main.model->log();
        if (*consistent) {
            m_info.completeFrom = std::min(m_info.completeFrom, log.entries.front().maxRevision);
            m_info.oldestRevision = std::min(m_info.oldestRevision, log.entries.front().minRevision);
        } else if (!log.ops.empty()) {
            m_info.warnings.push_back({RAFTARIUM_TEXT("History",
                                                      "The WAL does not account for the rows in the database, so the "
                                                      "outcome of its older writes is unknown."),
                                       {}});
        }
        if (!early.log().ops.empty())
            m_info.warnings.push_back(
                {RAFTARIUM_TEXT("History",
                                "The WAL has a gap before index {0}, so the outcome of earlier writes is unknown."),
                 {main.first}});
        const bool placesAll = *consistent && early.log().ops.empty();
        const auto storedFrom = placesAll ? std::vector<std::int64_t>() : firstStoredRevisions(main);
        addUnplaced(early.log(), storedFrom);
        *consistent ? addInferred(log, main.model->inference()) : addUnplaced(log, storedFrom);
        return {};
    }

private:
    LogChain fragmentsBefore(const DatabaseLog& main, std::vector<const MemberLog*> logs,
                             raft::Index backupIndex) const {
        LogChain fragments{{}, std::max({raft::Index{1}, backupIndex, m_builder.indexBase()})};
        std::ranges::sort(logs, {}, &MemberLog::firstIndex);
        for (const MemberLog* log : logs) {
            const LogSpan span{log, std::max(log->firstIndex, fragments.lastIndex + 1),
                               std::min({log->lastIndex, main.first - 1, main.last})};
            if (span.first > span.last || main.compactRevision == 0) continue;
            fragments.spans.push_back(span);
            fragments.lastIndex = span.last;
        }
        return fragments;
    }

    // Names the entry and the user of each row that a replay added to the older store.
    base::Status attributeOlderRows(const OfflineStore& older, const std::vector<const MemberLog*>& logs) {
        const OfflineInfo info = older.info();
        std::multimap<std::int64_t, HistoryVersion*> rows;
        for (HistoryVersion& row : m_builder.versions())
            if (row.layer == HistoryVersion::Layer::olderBackup && row.revision > info.databaseRevision)
                rows.emplace(row.revision, &row);
        if (rows.empty()) return {};
        wire::RequestDecoder decoder;
        return LogChain::after(0, 0, logs)
            .visitEntries(m_builder.indexBase() + 1, info.replayedIndex, [&](const raft::Entry& entry) {
                const auto outcome = older.outcome(entry.index);
                if (!outcome || !outcome->changedKeys) return true;
                const wire::DecodedRequest& request = decoder.decode(entry.data.view());
                for (auto [row, end] = rows.equal_range(outcome->revision); row != end; ++row)
                    attribute(*row->second, static_cast<std::uint32_t>(entry.index - m_builder.indexBase()), request,
                              *outcome);
                return true;
            });
    }

    void attribute(HistoryVersion& row, std::uint32_t entryId, const wire::DecodedRequest& request,
                   const EntryOutcome& outcome) {
        row.entryId = entryId;
        row.uncertain = row.uncertain || outcome.mayBeRejected;
        row.userId = m_builder.userId(request.caller.user);
        if (row.deleted) row.cause = causeOfDeletion(request.store, outcome.branch, m_builder.key(row.keyId));
        if (const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request.store))
            row.leaseId = m_builder.leaseId(revocation->id);
    }

    // Returns, for each key, the revision from which the database has its versions.
    std::vector<std::int64_t> firstStoredRevisions(const DatabaseLog& main) const {
        std::vector<std::int64_t> revisions(m_builder.keyCount(), main.compactRevision + 1);
        for (std::size_t i = 0; i < m_rowCount; ++i) {
            const HistoryVersion& row = m_builder.versions()[i];
            revisions[row.keyId] = std::min(revisions[row.keyId], row.revision);
        }
        return revisions;
    }

    template <typename Visitor>
    void visitRowsAt(std::int64_t revision, Visitor visit) {
        // The revisions are asked for in ascending order, twice over.
        auto& rows = m_builder.versions();
        if (m_nextRow > 0 && rows[m_nextRow - 1].revision >= revision) m_nextRow = 0;
        for (; m_nextRow < m_rowCount && rows[m_nextRow].revision <= revision; ++m_nextRow)
            if (rows[m_nextRow].revision == revision) visit(rows[m_nextRow]);
    }

    // Returns the entry's rows.
    PossibleWrites::Rows attributeReplayed(std::uint32_t entryId, const wire::DecodedRequest& request,
                                           const EntryOutcome& outcome) {
        PossibleWrites::Rows rows;
        if (!outcome.changedKeys) return rows;
        visitRowsAt(outcome.revision, [&](HistoryVersion& row) {
            rows.push_back(&row);
            attribute(row, entryId, request, outcome);
        });
        return rows;
    }

    void attributeInferred(const WriteLog& log, std::uint32_t position, const Inference& inference) {
        const WriteEntry& entry = log.entries[position];
        if (entry.changed != Known::yes || entry.minRevision != entry.maxRevision) return;
        const auto end = log.ops.begin() + entry.endOp;
        visitRowsAt(entry.minRevision, [&](HistoryVersion& row) {
            row.entryId = entry.entryId;
            row.userId = entry.userId;
            // The log has no operation for a key whose lease it does not know.
            if (entry.revokes) row.cause = DeletionCause::lease;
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

    void addUnplaced(const WriteLog& log, const std::vector<std::int64_t>& storedFrom) {
        const std::int64_t start = m_info.hasGap() ? m_info.backupRevision : 1;
        for (const KeyOp& op : log.ops)
            if (op.mayWrite() && addVersion(op, log.entries[op.entry], start + 1,
                                            std::min(m_info.completeFrom, storedFrom[op.keyId] - 1), false))
                m_info.oldestRevision = std::min(m_info.oldestRevision, start);
    }

    void addInferred(const WriteLog& log, const Inference& inference) {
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
        for (const auto& [position, deletion] : log.untraced) {
            const WriteEntry& entry = log.entries[position];
            if (entry.changed == Known::no || (entry.untraced & entry.outcomes) == 0) continue;
            m_info.untracedDeletions.push_back({m_builder.indexBase() + entry.entryId, inference.minCreated(position),
                                                inference.maxCreated(position), deletion.key, deletion.rangeEnd});
        }
    }

    HistoryBuilder& m_builder;
    HistoryInfo& m_info;
    std::size_t m_rowCount, m_nextRow = 0;
    const OfflineStore& m_store;
    const ProgressCallback& m_progress;
    std::unordered_map<std::uint32_t, std::int64_t> m_backupRevisions;  // of each key's last version there
    std::vector<bool> m_wasPut;
};

}  // namespace

base::Status addWalVersions(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store,
                            const std::vector<const MemberLog*>& logs, const OfflineStore* backup,
                            const ProgressCallback& progress) {
    return WalVersions(builder, rowCount, store, progress).run(logs, backup);
}

}  // namespace raftarium::inspect::history
