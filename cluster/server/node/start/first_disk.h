// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/members/membership.h"
#include "cluster/server/node/start/member_paths.h"
#include "cluster/server/storage/wal/wal_types.h"

namespace raftarium::node {

// A FirstDisk describes the data directory of a member whose log is given. etcd spends a log's first entries on the
// members, their names and the cluster version. Here, a snapshot at index 0 holds them, so the log can start with any
// entry.
struct FirstDisk {
    std::uint64_t nodeId = 0;
    Membership membership;  // all members are voters
    std::vector<raft::Entry> entries;
    raft::HardState state;
};

// Fails if the directory already has a member's data.
base::Status writeFirstDisk(base::FileSystem& fs, const Config& config, const FirstDisk& disk);

// Fails if a given log has lost its snapshot at index 0, because the member would not know who can vote.
base::Status checkFirstMembership(const Config& config, const MemberPaths& paths, const Membership& atSnapshot,
                                  const storage::WalContent& content);

}  // namespace raftarium::node
