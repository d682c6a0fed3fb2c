// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe the writes that a store or a log contains.
#pragma once

#include "cluster/inspect/offline_values.h"

#include <cstdint>
#include <string>

namespace raftarium::inspect {

// A lease that expires is revoked by an ordinary request, so the log does not tell the two apart.
enum class DeletionCause : std::uint8_t { unknown, request, range, lease };

// HistoryVersion is one put or deletion. A history can have millions, so it refers to a VersionTable.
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

// This range deletion or lease revocation may also have deleted keys of which the files have no trace.
struct UntracedDeletion {
    std::uint64_t index = 0;
    std::int64_t minRevision = 0, maxRevision = 0;
    std::string key{}, rangeEnd{};  // an empty end means that there is no end
};

}  // namespace raftarium::inspect
