// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/store_model.h"

#include <algorithm>

namespace raftarium::observe {
namespace store_reducer {

constexpr std::size_t kMaxOpenRequests = 8;
constexpr std::size_t kMaxTransactions = 2;
constexpr std::size_t kMaxLeaseUpdates = 4;
constexpr TimeNs kLossReportDelayNs = 1'000'000'000;
constexpr std::int64_t kMaxRevision = kStillCurrent / 2;  // larger numbers come only from a damaged recording

template <typename Item>
void pushBounded(std::vector<Item>& items, Item item, std::size_t limit) {
    if (items.size() >= limit) items.erase(items.begin());
    items.push_back(std::move(item));
}

bool isNewest(const StoreRows& store, const KeyChanged& change) {
    return change.main > 1 && change.main < kMaxRevision && change.sub >= 0 && change.sub < kMaxRevision &&
           change.main >= store.revision &&
           (store.rows.empty() || store.rows.back().revision < RevisionRef{change.main, change.sub});
}

void addChange(NodeState& node, const KeyChanged& change, TimeNs atNs) {
    if (!isNewest(node.storage.store->store, change)) return;
    StoreModel& model = node.storage.store.edit();
    StoreRows& store = model.store;
    if (change.main > store.revision) {
        model.previousWriteNs = model.writtenNs;
        model.writtenNs = atNs;
        if (change.sub > 0 || change.main > store.revision + 1)
            store.markGap(store.revision + 1, change.main - (change.sub > 0 ? 0 : 1));
    } else if (store.rows.empty() || store.rows.back().revision != RevisionRef{change.main, change.sub - 1}) {
        store.markGap(change.main, change.main);
    }
    store.append(change);
    const LogEntry* entry = node.log.find(change.index);
    if (!entry || entry->operation->kind != OperationKind::put) {
        if (model.multiChangeFrom == 0 || atNs - model.multiChangeNs > kLossReportDelayNs)
            model.multiChangeFrom = change.main;
        model.multiChangeNs = atNs;
    }
    model.read.reset();
    model.rejectedWrite.reset();
}

void advanceTo(NodeState& node, std::int64_t revision) {
    const std::int64_t known = node.storage.store->store.revision;
    if (revision <= known || revision >= kMaxRevision) return;
    StoreModel& model = node.storage.store.edit();
    model.store.markGap(known + 1, revision);
    model.writtenNs = 0;
    model.read.reset();
}

void addLoss(NodeState& node, TimeNs atNs) {
    const StoreModel& before = *node.storage.store;
    if (before.multiChangeFrom == 0 || atNs - before.multiChangeNs > kLossReportDelayNs) return;
    StoreModel& model = node.storage.store.edit();
    model.store.markGap(model.multiChangeFrom, model.store.revision);
    model.multiChangeFrom = 0;
}

void addRequest(NodeState& node, const ClientRequest& request, TimeNs atNs) {
    const OperationKind kind = request.operation->kind;
    if (kind == OperationKind::put || kind == OperationKind::deleteRange || kind == OperationKind::txn)
        pushBounded(node.storage.store.edit().openRequests, {request.requestId, request.operation}, kMaxOpenRequests);
    if (request.phase != RequestPhase::answered && request.phase != RequestPhase::failed) return;
    const auto& open = node.storage.store->openRequests;
    const auto matches = [&](const StoreRequest& each) { return each.id == request.requestId; };
    const auto found = std::find_if(open.begin(), open.end(), matches);
    if (found == open.end()) return;
    StoreRequest done{found->id, found->operation, request.revision, request.error, atNs};
    StoreModel& model = node.storage.store.edit();
    std::erase_if(model.openRequests, matches);
    if (request.phase == RequestPhase::failed)
        model.rejectedWrite = std::move(done);
    else if (done.operation->kind == OperationKind::txn)
        pushBounded(model.transactions, std::move(done), kMaxTransactions);
}

void addLeaseChange(StoreModel& model, LeaseChanged change, TimeNs atNs) {
    std::erase_if(model.leaseUpdates, [&](const LeaseUpdate& earlier) {
        if (earlier.change.lease.id != change.lease.id) return false;
        if (earlier.change.kind == LeaseChange::expired && change.kind == LeaseChange::revoked)
            change.kind = LeaseChange::expired;
        return true;
    });
    pushBounded(model.leaseUpdates, {change, atNs, model.store.revision}, kMaxLeaseUpdates);
}

void addCompaction(StoreModel& model, std::int64_t revision, bool finished, TimeNs atNs) {
    CompactionProgress& compaction = model.compaction;
    if (revision > compaction.scheduled) {
        compaction.previous = compaction.scheduled;
        compaction.scheduled = revision;
        compaction.scheduledNs = atNs;
        model.read.reset();  // its row may be about to go
    }
    if (!finished || revision <= compaction.finished) return;
    compaction.finished = revision;
    compaction.finishedNs = atNs;
    compaction.storeRevision = model.store.revision;
    model.store.finishCompaction(revision);
}

void addSizes(NodeState& node, const BackendSaved& saved, TimeNs atNs) {
    const BackendSizes old = node.storage.store->sizes;
    if (saved.size == old.size && saved.sizeInUse == old.inUse) return;
    node.storage.store.edit().sizes = {
        saved.size, saved.sizeInUse, old.size, old.inUse, std::max(old.largest, saved.size), atNs};
}

void addRecentChanges(StoreRows& store, const FullState& full, std::int64_t revision) {
    const RecentChanges& recent = *full.recentChanges;
    const std::int64_t known = store.revision;
    const std::int64_t listedFrom = std::clamp<std::int64_t>(recent.completeFrom, 2, revision + 1);
    // Compaction may have removed changes that were never reported.
    const std::int64_t completeFrom =
        std::max(listedFrom, std::clamp<std::int64_t>(full.compactRevision, 0, revision) + 1);
    const bool hasGap = completeFrom > known + 1;
    if (hasGap) {
        store.markGap(known + 1, known);
        store.completeFrom = completeFrom;
    }
    for (const KeyChanged& change : recent.changes) {
        if (change.main <= known || change.main > revision || !isNewest(store, change)) continue;
        store.append(change);
        if (change.main < listedFrom) store.rows.back().knownThrough = change.main;
    }
    store.revision = revision;
    store.recount(static_cast<std::int64_t>(recent.keys));
}

void addFullState(NodeState& node, const FullState& full, TimeNs atNs) {
    const std::int64_t revision = std::clamp<std::int64_t>(full.revision, 1, kMaxRevision);
    StoreModel& model = node.storage.store.edit();
    if (full.revision == 0 && !full.evidence.isAllReported()) {  // the store is unknown, not empty
        model.store.markGap(model.store.revision + 1, model.store.revision);
        return;
    }
    const bool otherCluster = model.clusterId != 0 && full.clusterId != 0 && full.clusterId != model.clusterId;
    // An excerpt of a recording reports each live key before its first full state, which is not a complete history.
    const bool afterExcerptKeys = !model.hasFullState && !model.store.rows.empty();
    if (otherCluster || revision == 1 || (afterExcerptKeys && full.recentChanges))
        model = {};
    else if (afterExcerptKeys)
        model.store.markGap(2, model.store.revision);
    model.hasFullState = true;
    model.clusterId = full.clusterId;
    model.openRequests.clear();
    if (revision != model.store.revision) {
        model.read.reset();
        model.writtenNs = 0;
    }
    if (revision < model.store.revision) model.store.rewind(revision);
    if (full.recentChanges)
        addRecentChanges(model.store, full, revision);
    else
        advanceTo(node, revision);
    if (full.compactRevision < model.compaction.scheduled && full.evidence.has(Facet::internals)) {
        // The node crashed before it saved the compaction, so the rows are back.
        model.compaction = {};
        for (StoreRow& row : model.store.rows) row.removed = false;
    }
    addCompaction(model, full.recentChanges ? full.recentChanges->finishedCompaction : full.compactRevision, true, 0);
    addCompaction(model, full.compactRevision, false, 0);
    if (full.backend) addSizes(node, *full.backend, atNs);
}

}  // namespace store_reducer

void reduceStoreModel(NodeState& node, const Event& event) {
    using namespace store_reducer;
    if (const auto* change = std::get_if<KeyChanged>(&event.kind)) {
        addChange(node, *change, event.atNs);
    } else if (const auto* applied = std::get_if<Applied>(&event.kind)) {
        // A proxy's poll can be ahead of its watch, which still delivers every change. A remote watch may skip some.
        const bool changesFollow = node.evidence.sourceOf(Facet::store) == Source::watched && node.has(Facet::log);
        if (!changesFollow) advanceTo(node, applied->revision);
    } else if (const auto* request = std::get_if<ClientRequest>(&event.kind)) {
        addRequest(node, *request, event.atNs);
    } else if (const auto* read = std::get_if<KeyRead>(&event.kind)) {
        StoreModel& model = node.storage.store.edit();
        model.read = *read;
        model.readNs = event.atNs;
        model.store.learnFrom(*read);
    } else if (const auto* lease = std::get_if<LeaseChanged>(&event.kind)) {
        if (lease->kind != LeaseChange::checkpoint) addLeaseChange(node.storage.store.edit(), *lease, event.atNs);
    } else if (const auto* compacted = std::get_if<Compacted>(&event.kind)) {
        addCompaction(node.storage.store.edit(), compacted->revision, compacted->finished, event.atNs);
    } else if (const auto* saved = std::get_if<BackendSaved>(&event.kind)) {
        addSizes(node, *saved, event.atNs);
    } else if (std::holds_alternative<Lost>(event.kind)) {
        addLoss(node, event.atNs);
    } else if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        addFullState(node, **full, event.atNs);
    }
}

void addStoreModel(const NodeState& node, FullState& full) {
    const StoreModel& model = *node.storage.store;
    if (!node.has(Facet::store) && model.store.rows.empty()) return;
    RecentChanges& recent = full.recentChanges.emplace();
    for (const StoreRow& row : model.store.rows) {
        if (row.removed) continue;
        recent.changes.push_back({.main = row.revision.main,
                                  .sub = row.revision.sub,
                                  .deleted = row.deleted,
                                  .key = row.key,
                                  .value = row.value,
                                  .valueSize = row.valueSize,
                                  .version = row.version,
                                  .createRevision = row.createRevision,
                                  .lease = row.lease});
    }
    recent.completeFrom = node.revision > model.store.revision
                              ? std::min(node.revision, store_reducer::kMaxRevision) + 1
                              : model.store.completeFrom;
    recent.keys = static_cast<std::uint64_t>(std::max<std::int64_t>(0, model.store.keys.value_or(0)));
    recent.finishedCompaction = model.compaction.finished;
}

}  // namespace raftarium::observe
