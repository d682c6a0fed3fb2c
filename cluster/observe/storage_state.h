// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StorageState is the part of a node's state that describes its store, its watchers and its disk. The three models are
// defined in cluster/observe/storage.
#pragma once

#include "cluster/observe/event.h"
#include "cluster/observe/reduce/copy_on_write.h"

#include <optional>

namespace raftarium::observe {

struct StoreModel;
struct WatchModel;
struct DiskModel;

struct StorageState {
    CopyOnWrite<StoreModel> store;
    CopyOnWrite<WatchModel> watch;
    CopyOnWrite<DiskModel> disk;
    std::optional<BackendSaved> backend;  // unset until the node reports it
    Holds holds;
};

bool operator==(const StorageState& a, const StorageState& b);

}  // namespace raftarium::observe
