// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions give a LogModel the rows, users and alarms of an OfflineStore, whose replay must not be running.
#pragma once

#include "cluster/inspect/outcomes/log_model.h"
#include "cluster/inspect/outcomes/offline_store.h"

namespace raftarium::inspect {

struct RowOptions {
    HistoryVersion::Layer layer = HistoryVersion::Layer::stored;
    ChangeOrigin fileOrigin = ChangeOrigin::database;  // of the rows that were not replayed
    std::int64_t committedRevision = 0;
    bool withHashes = true;  // which an inference needs
};

// Adds every row, in revision order. Returns the oldest revision at which the rows describe every key. The store must
// outlive the table.
base::Result<std::int64_t> addStoreRows(VersionTable& table, const OfflineStore& store, const RowOptions& options,
                                        const ProgressCallback& progress);

// Returns a member's log, followed by the fragments of it that gaps have separated.
base::Result<std::vector<MemberLog>> readLogWithFragments(const std::string& directory,
                                                          const ProgressCallback& progress);
std::vector<const MemberLog*> pointersTo(const std::vector<MemberLog>& logs);

// DatabaseLog models the entries that a store's database had applied, which are those that the store did not replay.
struct DatabaseLog {
    // `backup` may be null. It only supplies users and roles.
    DatabaseLog(VersionTable& table, const OfflineStore& store, const std::vector<const MemberLog*>& logs,
                const OfflineStore* backup, bool keepsValues);

    base::Status read(const ProgressCallback& progress, const LogModel::RequestVisitor& visit = {});
    // Returns true if the database's rows, which must be in the table, have confirmed the outcomes.
    base::Result<bool> infer(const ProgressCallback& progress);

    LogChain chain;
    raft::Index first = 0, last = 0;
    std::int64_t revision = 1, compactRevision = 0;
    bool hasAllRows = true;
    std::optional<LogModel> model;
};

}  // namespace raftarium::inspect
