// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find the keys on which a database disagrees with another store, or with the writes in a log.
#pragma once

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/wal/log_chain.h"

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

struct ComparedRevisions {
    std::int64_t compacted = 0;  // up to here, either store may have removed the rows that were overwritten
    std::int64_t last = 0;
    bool complete = true;  // if false, a row that only one store has is no difference
};

// Compares the key buckets row by row, which unlike a hash also names the keys. Defined in row_comparison.cpp.
RowDifferences compareRows(mvcc::ReadView& a, mvcc::ReadView& b, const ComparedRevisions& revisions);

// Checks the newest version of each key against a log that does not go back far enough for a replay. Returns nullopt if
// the log allows no conclusion about any key. Defined in write_comparison.cpp.
base::Result<std::optional<RowDifferences>> compareWithWrites(DatabaseFile& database,
                                                              const std::vector<const MemberLog*>& logs,
                                                              const ProgressCallback& progress);

}  // namespace raftarium::inspect
