// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// addWalVersions() adds what a member's WAL says about its store: the entry, user and cause of each stored version, and
// the versions that were compacted.
#pragma once

#include "cluster/inspect/history/history_builder.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/wal/member_log.h"

namespace raftarium::inspect::history {

// The builder's versions must start with the `rowCount` rows of `store`, in revision order. Entries that the older
// `backup`, which may be null, has applied are skipped if they cannot be placed.
base::Status addWalVersions(HistoryBuilder& builder, std::size_t rowCount, const OfflineStore& store,
                            const std::vector<const MemberLog*>& logs, const OfflineStore* backup,
                            const ProgressCallback& progress);

}  // namespace raftarium::inspect::history
