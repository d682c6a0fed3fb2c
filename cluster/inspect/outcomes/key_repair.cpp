// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/key_repair.h"

#include "cluster/inspect/outcomes/log_model.h"

#include <algorithm>
#include <set>

namespace raftarium::inspect {
namespace repair {
namespace {

using Value = std::optional<std::string_view>;  // nullopt if the key does not exist

bool setsValue(const KeyOp* op) { return op->kind == KeyOp::Kind::deletion || op->value != nullptr; }
Value valueOf(const KeyOp* op) { return op->value != nullptr ? Value({op->value, op->valueBytes}) : std::nullopt; }

struct Repairer {
    // Clients rarely send a request that fails, so a write is likely unless the files speak against it.
    bool isLikely(const KeyOp* op, const std::optional<mvcc::KeyValue>& row) const {
        const WriteLog& log = model.log();
        const WriteEntry& entry = log.entries[op->entry];
        if (entry.probablyRejected && (entry.outcomes & kRejected) != 0) return false;
        if ((entry.outcomes & kSuccess) == 0 || (entry.outcomes & kFailure) == 0) return true;
        // A key never returns to an earlier mod revision. But it can be deleted in a gap, which makes that revision 0.
        const bool mayBeDeletedInGap = options.followsGap && store.startIndex() > 0;
        const auto expectsOlderRow = [&](const KeyOp& each) {
            return each.result == mvcc::CompareResult::equal && each.target == mvcc::CompareTarget::mod &&
                   each.number < row->modRevision && (each.number > 0 || !mayBeDeletedInGap);
        };
        // An entry's operations are ordered by key.
        const auto end = log.ops.begin() + entry.endOp;
        const auto first = std::ranges::lower_bound(log.ops.begin() + log.entries[op->entry - 1].endOp, end, op->keyId,
                                                    {}, &KeyOp::keyId);
        const auto last = std::ranges::upper_bound(first, end, op->keyId, {}, &KeyOp::keyId);
        const bool fails =
            row && row->modRevision <= store.startRevision() && std::any_of(first, last, expectsOlderRow);
        return fails == op->inFailure;
    }

    void write(std::string_view key, const Value& value, std::int64_t lease) {
        constexpr std::int64_t kUnknownTtlSeconds = 3600;
        if (lease != 0 && store.applyOutsideLog(mvcc::LeaseGrantOp{lease, kUnknownTtlSeconds})) ++repairs.unknownLeases;
        const bool written = value ? store.applyOutsideLog(mvcc::PutOp{key, *value, lease})
                                   : store.applyOutsideLog(mvcc::DeleteOp{{key, {}}});
        if (written) ++repairs.keys;
    }

    void repairKey(std::uint32_t id) {
        const LogModel::LastWrites last = model.lastWrites(id);
        if (last.ops.empty()) return;
        const std::string_view key = table.key(id);
        const auto row = currentRow(store.store(), key);
        const Value stored = row ? Value(row->value) : std::nullopt;

        // A database knows the outcomes that the log leaves open, provided that it has the key's last row.
        const bool hasLastRow = row && !doubts.isStale(row->modRevision) && row->modRevision <= store.startRevision() &&
                                model.indexOf(*last.ops.front()) <= store.startIndex();
        const auto isStored = [&](const KeyOp* op) { return setsValue(op) && valueOf(op) == stored; };
        if ((options.isComplete || hasLastRow) && (last.mayBeOlder || std::ranges::any_of(last.ops, isStored))) return;

        Value value = stored;
        std::int64_t lease = row ? row->lease : 0;
        for (auto op = last.ops.rbegin(); options.changesStore && op != last.ops.rend(); ++op) {
            const bool revokesOtherLease = (*op)->cause == DeletionCause::lease && table.lease((*op)->leaseId) != lease;
            const bool isNeeded = !last.mayBeOlder && op == last.ops.rbegin();
            if (!isNeeded && (revokesOtherLease || !isLikely(*op, row))) continue;
            if (setsValue(*op)) value = valueOf(*op);
            if (!(*op)->keepsLease) lease = value ? table.lease((*op)->leaseId) : 0;
        }
        if (value != stored || (row && lease != row->lease)) write(key, value, value ? lease : 0);

        KeyDoubt doubt{std::string(key), {}, last.mayBeOlder};
        std::set<Value> listed{value};
        for (const KeyOp* op : last.ops)
            if (setsValue(op) && listed.insert(valueOf(op)).second)
                doubt.others.push_back({std::optional<std::string>(valueOf(op)), model.indexOf(*op)});
        // The key may also have had a lease that the files do not show, so any revocation can have deleted it.
        for (const Value& older : {stored, Value()})
            if (last.mayBeOlder && listed.insert(older).second)
                doubt.others.push_back({std::optional<std::string>(older)});
        doubts.set(std::move(doubt), last.mayBeOlder);
    }

    ReplayedStore& store;
    const VersionTable& table;
    const LogModel& model;
    const RepairOptions& options;
    KeyDoubts& doubts;
    KeyRepairs& repairs;
};

}  // namespace
}  // namespace repair

base::Status repairKeys(ReplayedStore& store, const LogChain& chain, const RepairOptions& options, KeyDoubts& doubts,
                        KeyRepairs& repairs, const ProgressCallback& progress) {
    // Range deletions and revocations also affect keys that the log does not name.
    VersionTable table;
    table.setLastIndex(chain.lastIndex);
    const base::Status listed = visitKeys(store.store(), kAllKeys, [&](const mvcc::KeyValueView& kv) {
        const std::uint32_t id = table.keyId(kv.key);
        if (kv.lease != 0)
            table.versions().push_back(HistoryVersion{
                .keyId = id, .leaseId = table.leaseId(kv.lease), .layer = HistoryVersion::Layer::olderBackup});
    });
    if (!listed) return listed;

    LogEvidence evidence;
    (options.followsGap ? evidence.earlier : evidence.later) =
        LogEvidence::withoutKeys(store.backend().readView().get());
    LogModel model(table, std::move(evidence), true);
    std::map<std::int64_t, std::optional<std::int64_t>> leases;  // the TTL, or nullopt after a revocation
    const auto noteLease = [&](raft::Index, const wire::DecodedRequest& request) {
        if (!options.followsGap) return;
        const auto* grant = std::get_if<mvcc::LeaseGrantOp>(&request.store);
        if (grant != nullptr && !leases[grant->id]) leases[grant->id] = grant->ttlSeconds;
        if (const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request.store)) leases[revocation->id].reset();
    };
    if (auto read = model.read(chain, chain.spans.front().first, chain.lastIndex, progress, noteLease); !read)
        return read;
    if (const auto inferred = model.infer(progress); !inferred) return inferred.error();

    for (const auto& [id, ttlSeconds] : leases)
        if (ttlSeconds) store.applyOutsideLog(mvcc::LeaseGrantOp{id, *ttlSeconds});
    repair::Repairer repairer{store, table, model, options, doubts, repairs};
    for (const std::uint32_t id : table.keysInOrder()) repairer.repairKey(id);
    for (const auto& [id, ttlSeconds] : leases)
        if (const auto lease = store.store().lease(id, 0, !ttlSeconds); !ttlSeconds && lease && lease->keys.empty())
            store.applyOutsideLog(mvcc::LeaseRevokeOp{id});

    repairs.knowsUsers = !options.followsGap || model.rejections().knowsUsers();
    repairs.authEnabled = model.rejections().authEnabled();
    if (options.followsGap && repairs.knowsUsers) return store.copyUsersFrom(model.earlierStore());
    return store.backend().status();
}

}  // namespace raftarium::inspect
