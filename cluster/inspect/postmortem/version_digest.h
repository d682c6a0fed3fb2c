// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A VersionDigest lists the versions in a store with a hash instead of each value, so that several stores fit in memory
// together. compareVersions() finds what one store lacks of another, without assuming that they share a log.
#pragma once

#include "cluster/inspect/database/row_comparison.h"

#include <absl/container/flat_hash_map.h>

#include <deque>
#include <set>

namespace raftarium::inspect {

// Digests that are compared must share their KeyNumbers.
class KeyNumbers {
public:
    std::uint32_t numberOf(std::string_view key);
    const std::string& key(std::uint32_t number) const { return m_keys[number]; }

private:
    std::deque<std::string> m_keys;
    absl::flat_hash_map<std::string_view, std::uint32_t, std::hash<std::string_view>, std::equal_to<>> m_numbers;
};

// etcd 3.4 hashes a password on each member, so users and roles are compared by their names and the auth revision.
struct AuthDigest {
    static AuthDigest of(mvcc::ReadView& store);
    bool lacksChangesOf(const AuthDigest& copy) const;

    std::set<std::pair<mvcc::Bucket, std::string>> names;
    std::uint64_t revision = 0;
};

struct VersionDigest {
    struct Version {
        std::int64_t revision = 0, createRevision = 0;  // the second is 0 for a deletion
        std::uint64_t valueHash = 0;
        std::uint32_t key = 0, valueBytes = 0;
        friend bool operator==(const Version&, const Version&) = default;
    };
    static VersionDigest of(mvcc::ReadView& store, std::int64_t compactRevision, KeyNumbers& keys);

    std::vector<Version> versions;  // by key, oldest first
    AuthDigest auth;
    std::int64_t revision = 1;
    std::int64_t compacted = 0;  // up to here, versions that were replaced or deleted may be gone
    bool hasAllRows = true;      // false for the readable pages of a damaged file
};

struct VersionComparison {
    RowDifferences missing;     // the store has neither this value nor, for a deletion, this state
    RowDifferences altered;     // the store has a version of the same revision and size, as after a flipped bit
    RowDifferences unverified;  // a compaction may have removed the proof
    bool isRenumbered = false;  // the store has some value only at another revision
    std::set<std::int64_t> missingRevisions;
    std::uint64_t equalVersions = 0, alteredVersions = 0;
};

// Looks for each version of `copy` in `store`.
VersionComparison compareVersions(const VersionDigest& store, const VersionDigest& copy, const KeyNumbers& keys);

}  // namespace raftarium::inspect
