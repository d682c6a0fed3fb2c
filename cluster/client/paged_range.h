// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function splits a read of many keys into small requests, so that no single response burdens the server.
#pragma once

#include "cluster/base/result.h"
#include "cluster/client/etcd_types.h"

#include <cstdint>
#include <functional>
#include <string>

namespace raftarium::client {

inline constexpr std::int64_t kRangePageKeys = 1000;

using RangeReader = std::function<base::Result<RangeResult>(const std::string& key, const RangeOptions& options)>;

// Returns what a single request would return, because all pages are read at the first page's revision. A read that is
// not in ascending key order cannot be split, so it is sent as it is.
base::Result<RangeResult> readInPages(const RangeReader& read, const std::string& key, const RangeOptions& options);

}  // namespace raftarium::client
