// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function corrupts the store of a stopped member, as a faulty disk or a bug would. It is used to demonstrate and
// test corruption detection (--experimental-initial-corrupt-check and related flags).
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::node {

// Flips one bit in the latest value of `key` under `dataDir` and returns that value's revision. The file stays
// readable, so the member still starts. Fails if the member is running, or if the store or the value is missing.
base::Result<std::int64_t> damageStore(base::FileSystem& fileSystem, const std::string& dataDir, std::string_view key);

}  // namespace raftarium::node
