// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions work on the files of a stopped Raftarium or etcd member. They fail if the member is running.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <cstdint>
#include <string>

namespace raftarium::tools {

struct StoreSize {
    std::string path;
    std::uint64_t bytesBefore = 0, bytes = 0;
};
base::Result<StoreSize> defragmentStore(base::FileSystem& fs, const std::string& dataDir);

struct MemberFolders {
    std::string data, wal;  // `wal` is empty if it is inside the data directory
};
// Copies the WAL and the store. `to` must be empty or not exist.
base::Status copyMember(base::FileSystem& fs, const MemberFolders& from, const MemberFolders& to);

}  // namespace raftarium::tools
