// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One key as the key index holds it, in generations, and as the backend holds it, in rows.
//
// Example: a put at 3.0 and 4.0, deleted at 5.0, put again at 8.0 gives the generations {created 3.0, version 2,
// deleted} and {created 8.0, version 1}, and four rows, of which the third has a key of 18 bytes.
#pragma once

#include "cluster/server/mvcc/index/revision.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::mvcc {

struct StoreCore;
class Rows;

struct KeyGeneration {
    Revision created;          // 0.0: compacted away with all its puts
    std::int64_t version = 0;  // of its newest put
    bool deleted = false;
};
struct KeyRow {
    std::string key;    // of the row: the revision, see row_key.h
    std::string value;  // its beginning
    std::uint64_t valueSize = 0;
};
struct KeyRows {
    std::vector<KeyGeneration> generations;  // the newest of them, the oldest first
    std::vector<KeyRow> rows;                // ascending by revision
    std::int64_t keepVersions = 0;           // 0 = no bound
};

inline constexpr std::size_t kRowPreviewBytes = 256;

KeyRows readKeyRows(const StoreCore& core, const Rows& rows, std::string_view key, std::size_t rowsMax);

}  // namespace raftarium::mvcc
