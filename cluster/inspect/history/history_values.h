// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe the history of a whole store (see store_history.h).
#pragma once

#include "cluster/inspect/offline_values.h"

#include <cstdint>
#include <map>
#include <string_view>

namespace raftarium::inspect {

// A lease that expires is revoked by an ordinary request, so the log does not tell the two apart.
enum class DeletionCause : std::uint8_t { unknown, request, range, lease };

// HistoryVersion is one put or deletion. A history can have millions, so it refers to tables in the StoreHistory.
struct HistoryVersion {
    // Within a key, the versions of an earlier layer come first.
    enum class Layer : std::uint8_t { olderBackup, inferred, stored };

    std::int64_t maxRevision() const { return revision + revisionSpread; }
    bool exact() const { return !uncertain && revisionSpread == 0; }
    bool hasValue() const { return value != nullptr; }

    const char* value = nullptr;      // read it with StoreHistory::value()
    std::int64_t revision = 0;        // the earliest that is possible
    std::int64_t createRevision = 0;  // 0 if unknown, like the next one
    std::uint32_t version = 0;
    std::uint32_t revisionSpread = 0, valueBytes = 0, valueHash = 0;
    std::uint32_t keyId = 0, leaseId = 0, entryId = 0;
    std::uint16_t userId = 0;
    ChangeOrigin origin : 3 = ChangeOrigin::database;
    DeletionCause cause : 2 = DeletionCause::unknown;
    Layer layer : 2 = Layer::stored;
    bool deleted : 1 = false;
    bool uncertain : 1 = false;      // the write may not have taken effect
    bool compacted : 1 = false;      // etcd no longer serves it
    bool latest : 1 = false;         // it is the key's current value
    bool existed : 1 = false;        // the key is known to have existed just before
    bool followsBackup : 1 = false;  // it is known to have replaced the version in the older backup
    bool keepsLease : 1 = false;     // it has the lease of the version before, which is unknown
};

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

// This range deletion or lease revocation may also have deleted keys of which the files have no trace.
struct UntracedDeletion {
    std::uint64_t index = 0;
    std::int64_t minRevision = 0, maxRevision = 0;
    std::string key{}, rangeEnd{};  // an empty end means that there is no end
};

struct HistoryInfo {
    bool hasGap() const { return backupRevision > 0 && backupRevision < completeFrom; }

    std::int64_t revision = 1, compactRevision = 0, databaseRevision = 1;
    std::int64_t oldestRevision = 1;                  // the oldest that can be asked for
    std::int64_t completeFrom = 1;                    // all later writes are listed
    std::int64_t backupFrom = 0, backupRevision = 0;  // the revisions that the older backup covers; 0 without one
    DatabaseSize size;
    std::int64_t quotaBytes = 0;  // 0 if it is not reported, and negative if it is disabled
    bool partial = false;         // keys or versions are missing, so totals are lower bounds
    bool hasOtherKeys = false;    // only one prefix was read
    bool usesWal = false;
    bool noSpaceAlarm = false;
    std::vector<base::Text> warnings;
    std::vector<UntracedDeletion> untracedDeletions;
    std::map<std::uint64_t, std::uint64_t> termStarts;  // of the log, by index
};

}  // namespace raftarium::inspect
