// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Reads over a node's admin socket what its store is made of. Only Raftarium's own nodes can say it. Calls block, at
// most a few seconds; from any thread.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::client {

// Bytes as the backend stores them, revision and record.
struct StoragePart {
    std::string prefix;
    std::uint64_t keys = 0, newestBytes = 0;      // of keys that exist
    std::uint64_t oldVersions = 0, oldBytes = 0;  // what a compaction could remove
};
struct StorageFigures {
    std::uint64_t size = 0, sizeInUse = 0;  // of the backend's file; without its free pages
    std::uint64_t quota = 0;                // 0: none
    std::int64_t revision = 0, compactRevision = 0;
    std::uint64_t keys = 0, examinedKeys = 0;  // the survey is unfinished while examinedKeys < keys
    std::vector<StoragePart> parts;            // the largest first
};

struct KeyGeneration {
    std::int64_t createdMain = 0, createdSub = 0;
    std::int64_t version = 0;  // of its newest put
    bool deleted = false;
};
struct KeyRow {
    std::string key, value;  // the 17 or 18 bytes of the revision; the beginning of the record
    std::uint64_t valueSize = 0;
};
struct KeyRows {
    std::vector<KeyGeneration> generations;  // the oldest first
    std::vector<KeyRow> rows;                // ascending by revision
    std::int64_t keepVersions = 0;           // 0: no bound
};

class StoreReader {
public:
    static std::unique_ptr<StoreReader> create(const std::string& address);  // "unix:/path"
    virtual ~StoreReader() = default;
    virtual base::Result<StorageFigures> storage(const std::string& separator, std::uint32_t partsMax) = 0;
    virtual base::Result<KeyRows> keyRows(const std::string& key, std::uint32_t rowsMax) = 0;
};

}  // namespace raftarium::client
