// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Members compare their stores with GET /members/hashkv. The request body is {"revision":5}, where 0 means the latest
// revision, and the response is etcd's HashKVResponse as JSON.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/rpc/edge/http_client.h"

#include <cstdint>
#include <string>

namespace raftarium::rpc {

inline constexpr const char* kStoreHashPath = "/members/hashkv";

struct StoreHash {
    std::uint32_t hash = 0;
    std::int64_t revision = 0;  // that member's current revision
    std::int64_t compactRevision = 0;
};

std::string storeHashRequest(std::int64_t revision);
// Fails with Errc::unavailable if the member is unreachable, or has not reached that revision or has compacted it.
base::Result<StoreHash> parseStoreHash(const base::Result<HttpAnswer>& answer);

}  // namespace raftarium::rpc
