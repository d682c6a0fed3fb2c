// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the past of a store from its files. See resources/guide/reference/history.md for what each
// source can prove.
#pragma once

#include "cluster/inspect/history/store_history.h"
#include "cluster/inspect/outcomes/offline_store.h"

namespace raftarium::inspect {

struct HistoryOptions {
    bool fromWal = true;                 // if false, the history has only what etcd itself would serve
    std::string backup{};                // an older snapshot of the same cluster
    std::int64_t committedRevision = 0;  // as a running member reported it, whose WAL records its commit index late
    std::int64_t quotaBytes = 0;         // likewise; no file records it
    bool measuresOtherUsage = true;      // a usage report needs this, and it walks the whole data directory
};

using SharedHistory = std::shared_ptr<const StoreHistory>;

// The store's replay must not be running. The result keeps the store alive.
base::Result<SharedHistory> readHistory(const std::shared_ptr<const OfflineStore>& store, const HistoryOptions& options,
                                        const ProgressCallback& progress = {});

// Returns the first revision at which the store's doubtful keys may be wrong, or INT64_MAX if it has none.
std::int64_t firstDoubtfulRevision(const OfflineStore& store);

// Loads a store whose replay stops at `revision`, starting from the backup, the database or an empty store. If none of
// them is old enough, the result is at a later revision.
base::Result<std::unique_ptr<OfflineStore>> loadStoreAt(const std::string& path, OfflineOptions options,
                                                        std::int64_t revision, const ProgressCallback& progress = {});

}  // namespace raftarium::inspect
