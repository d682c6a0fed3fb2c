// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/storage/storage_models.h"

#include "cluster/observe/storage/disk_model.h"
#include "cluster/observe/storage/store_model.h"
#include "cluster/observe/storage/watch_model.h"

namespace raftarium::observe {
namespace {

template <typename Model>
bool sameModel(const CopyOnWrite<Model>& a, const CopyOnWrite<Model>& b) {
    return a.sharesValueWith(b) || *a == *b;
}

}  // namespace

bool operator==(const StorageState& a, const StorageState& b) {
    return sameModel(a.store, b.store) && sameModel(a.watch, b.watch) && sameModel(a.disk, b.disk) &&
           a.backend == b.backend && a.holds == b.holds;
}

void reduceStorage(NodeState& node, const Event& event) {
    if (const auto* saved = std::get_if<BackendSaved>(&event.kind)) {
        node.storage.backend = *saved;
    } else if (const auto* holds = std::get_if<Holds>(&event.kind)) {
        node.storage.holds = *holds;
    } else if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        node.storage.backend = (*full)->backend;
        node.storage.holds = (*full)->holds;
    }
    reduceStoreModel(node, event);
    reduceWatchModel(node, event);
    reduceDiskModel(node, event);
}

void addStorage(const NodeState& node, FullState& full) {
    full.backend = node.storage.backend;
    full.holds = node.storage.holds;
    addStoreModel(node, full);
    addWatchModel(node, full);
    addDiskModel(node, full);
}

}  // namespace raftarium::observe
