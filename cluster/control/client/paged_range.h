// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions split a read of many keys into small requests, so that no single response burdens the server.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <functional>
#include <string>

namespace raftarium::client {

inline constexpr std::int64_t kRangePageKeys = 1000;
inline constexpr std::int64_t kFirstPageKeys = 32;  // while the size of the values is unknown

using RangeReader = std::function<base::Result<RangeResult>(const std::string& key, const RangeOptions& options)>;

// Returns what a single request would return, because all pages are read at the first page's revision. A read that is
// not in ascending key order cannot be split, so it is sent as it is.
base::Result<RangeResult> readInPages(const RangeReader& read, const std::string& key, const RangeOptions& options);

// Returns a limit that keeps the next page near 8 MiB, if its values are like those of this page.
std::int64_t nextPageKeys(const RangeResult& page);

using KeyVisitor = std::function<base::Status(KeyValue&&)>;
// Visits a range of any size in key order, until `visit` fails. Returns the revision at which all pages were read.
base::Result<std::int64_t> visitRange(const RangeReader& read, std::string key, RangeOptions options,
                                      const KeyVisitor& visit);

}  // namespace raftarium::client
