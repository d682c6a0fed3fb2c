// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The hashes that members compare to find out whether their stores are equal. They are etcd's HashKV and Hash.
#pragma once

#include "cluster/server/mvcc/index/read_snapshot.h"

#include <cstdint>

namespace raftarium::mvcc {

inline constexpr KeyRange kEveryKey{{}, {"\0", 1}};

// Fails if the store cannot be hashed at this revision; 0 means the current revision.
base::Status checkHashRevision(const StoreCore& core, std::int64_t revision);
// The revision must have passed the check, and the snapshot must include kEveryKey.
HashKvResult hashKeyBucket(ReadSnapshot& snapshot, std::int64_t revision);

// Over all buckets in the order of their names, without the consistent index and term.
std::uint32_t hashBuckets(const Rows& rows);

}  // namespace raftarium::mvcc
