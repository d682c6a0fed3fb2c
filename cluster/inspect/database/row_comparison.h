// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// compareRows() finds the keys on which two stores disagree.
#pragma once

#include "cluster/inspect/database/database_file.h"

#include <algorithm>

namespace raftarium::inspect {

struct RowDifferences {
    static constexpr std::size_t kMaxKeys = 100;

    void add(std::string_view key, std::int64_t revision) {
        firstRevision = keys.empty() ? revision : std::min(firstRevision, revision);
        if (keys.size() < kMaxKeys && std::ranges::count(keys, key) == 0) keys.emplace_back(key);
    }

    std::vector<std::string> keys;
    std::int64_t firstRevision = 0;
    std::uint64_t equalRows = 0;
};

inline constexpr std::size_t kMaxListedKeys = 5;
std::string keyListText(const std::vector<std::string>& keys);  // "a, b, c, d, e, …"

struct ComparedRevisions {
    std::int64_t compacted = 0;  // up to here, either store may have removed the rows that were overwritten
    std::int64_t last = 0;
    bool complete = true;  // if false, a row that only one store has is no difference
};

// Compares the key buckets row by row, which unlike a hash also names the keys.
RowDifferences compareRows(mvcc::ReadView& a, mvcc::ReadView& b, const ComparedRevisions& revisions);

}  // namespace raftarium::inspect
