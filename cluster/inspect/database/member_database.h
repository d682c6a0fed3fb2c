// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions choose the database that a member would start from, and check that the log continues it.
#pragma once

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/wal/member_log.h"

#include <memory>
#include <optional>

namespace raftarium::inspect {

// Opens `files.database`. If the member crashed while installing a snapshot from the leader, opens the database that
// came with that snapshot instead, as etcd does.
base::Result<std::unique_ptr<DatabaseFile>> openMemberDatabase(const MemberFiles& files,
                                                               DatabaseMode mode = DatabaseMode::current);

// Returns why a readable database may still be incomplete. Call this after a scan of all key rows.
std::vector<base::Text> databaseWarnings(DatabaseFile& database);

// Returns a warning if the file is a snapshot whose checksum does not match.
base::Result<std::optional<base::Text>> checksumWarning(const DatabaseFile& database, const ProgressCallback& progress);

// Returns why the log cannot be applied to a database at this index, term and revision, or nullopt if it can.
std::optional<base::Text> logMismatch(const MemberLog& log, raft::Index consistentIndex, raft::Term consistentTerm,
                                      std::int64_t revision);

// Returns 5 for the cluster version "3.5.0", and 0 if the version is unknown.
int minorVersionOf(std::string_view clusterVersion);

// Returns a reason if the database was restored from a snapshot and then copied next to the WAL of another cluster.
std::optional<base::Text> restoreMismatch(DatabaseFile& database, std::int64_t revision, const MemberLog& log);

// The v2 API keeps its keys in .snap files and the WAL, so no database or backup has them. `log` may be null.
bool hasV2Keys(const MemberFiles& files, const MemberLog* log = nullptr);
// Returns true if the log was purged, and the .snap file that replaces its start is missing or damaged.
bool lacksSnapshotFile(const MemberFiles& files);

}  // namespace raftarium::inspect
