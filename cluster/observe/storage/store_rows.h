// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreRows holds a bounded selection of one node's backend rows, and tracks the revisions for which each row is known
// to be its key's state. Changes can be missing from telemetry, so a key's state at a revision can be unknown.
#pragma once

#include "cluster/observe/subject.h"

#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::observe {

inline constexpr std::size_t kMaxStoreRows = 80;
inline constexpr std::size_t kMaxKeyPrefixes = 12;
inline constexpr std::int64_t kStillCurrent = std::numeric_limits<std::int64_t>::max();

struct StoreRow {
    RevisionRef revision;
    RevisionRef firstSeen;  // the same in all rows of a key, which gives keys a stable order
    base::Bytes key, value;
    std::int64_t version = 0, createRevision = 0,
                 lease = 0;                     // 0 in a tombstone, and in a row that only a read reported
    std::int64_t knownThrough = kStillCurrent;  // the key did not change again up to this revision
    std::int64_t absentFrom = 0;                // if not 0, the key did not exist from then until this row
    std::uint32_t valueSize = 0;
    bool deleted = false;
    bool removed = false;  // by the latest compaction
    bool wasRead = false;
    friend bool operator==(const StoreRow&, const StoreRow&) = default;
};

struct KeyPrefix {
    std::string prefix;
    std::int64_t keys = 0;
    friend bool operator==(const KeyPrefix&, const KeyPrefix&) = default;
};

// Returns "data/" for "data/17", and an empty string for a key without a slash.
std::string_view keyPrefixOf(std::string_view key);

struct StoreRows {
    std::vector<StoreRow> rows;            // in order of revision
    std::int64_t revision = 1;             // the newest one that is accounted for
    std::int64_t completeFrom = 2;         // every change from this revision on was added to `rows` and not evicted
    std::optional<std::int64_t> keys = 0;  // the number of keys that exist, if known
    std::vector<KeyPrefix> prefixes;
    bool prefixesExact = true;  // false if changes were missed, so that the counts in `prefixes` cannot be trusted

    struct Lookup {
        bool known = false;
        const StoreRow* row = nullptr;  // null if the key is known not to have existed; can be a tombstone
    };
    // Compaction is ignored: a removed row is still found.
    Lookup lookUp(std::string_view key, std::int64_t at) const;

    // `change` must be newer than all rows.
    void append(const KeyChanged& change);
    // Records that changes from revision `from` through `through` may have been missed.
    void markGap(std::int64_t from, std::int64_t through);
    // Forgets the changes after revision `to`, which the node has lost and may apply again.
    void rewind(std::int64_t to);
    // A read of a single key proves which row was current at the revision that it asked for.
    void learnFrom(const KeyRead& read);
    void finishCompaction(std::int64_t at);
    // Counts the keys again if the rows include all `total` keys that exist.
    void recount(std::int64_t total);

    friend bool operator==(const StoreRows&, const StoreRows&) = default;
};

// Shrinks `rows` if there are more than kMaxStoreRows, and returns the newest revision evicted, or 0. It keeps the
// latest changes, and prefers keys that were read, keys that are alone under their prefix, and a prefix's first keys.
std::int64_t evictStoreRows(std::vector<StoreRow>& rows);

}  // namespace raftarium::observe
