// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe the history of a whole store (see store_history.h).
#pragma once

#include "cluster/inspect/outcomes/history_version.h"

#include <cstdint>
#include <string_view>

namespace raftarium::inspect {

// Sizes count the bytes of keys and values, for the versions that have not been compacted.
struct Usage {
    std::uint64_t keys = 0, latestBytes = 0, oldVersions = 0, oldBytes = 0;
    std::uint64_t writes = 0;  // puts and deletions since the last compaction

    std::uint64_t bytes() const { return latestBytes + oldBytes; }
    Usage operator-(const Usage& other) const {
        return {keys - other.keys, latestBytes - other.latestBytes, oldVersions - other.oldVersions,
                oldBytes - other.oldBytes, writes - other.writes};
    }
};

// OtherUsage is the space that a compaction cannot free. A running cluster does not report it.
struct OtherUsage {
    std::uint64_t leases = 0, leaseBytes = 0, userBytes = 0, memberBytes = 0;  // in the database, with row headers
    std::uint64_t walBytes = 0, snapBytes = 0, otherFileBytes = 0;             // in the rest of the data directory
    std::string largestOtherFile;
};

struct HistoryInfo {
    bool hasGap() const { return backupRevision > 0 && backupRevision < completeFrom; }

    std::int64_t revision = 1, compactRevision = 0, databaseRevision = 1;
    std::int64_t oldestRevision = 1;                  // the oldest that can be asked for
    std::int64_t completeFrom = 1;                    // all later writes are listed
    std::int64_t backupFrom = 0, backupRevision = 0;  // the revisions that the older backup covers; 0 without one
    std::int64_t doubtfulFrom = INT64_MAX;            // see firstDoubtfulRevision()
    std::vector<RevisionGap> gaps;                    // of the store that was read
    DatabaseSize size;
    std::optional<OtherUsage> otherUsage;
    std::int64_t quotaBytes = 0;  // 0 if it is not reported, and negative if it is disabled
    bool partial = false;         // keys or versions are missing, so totals are lower bounds
    bool hasOtherKeys = false;    // only one prefix was read
    bool usesWal = false;
    bool noSpaceAlarm = false;
    std::vector<base::Text> warnings;
    std::vector<UntracedDeletion> untracedDeletions;
};

}  // namespace raftarium::inspect
