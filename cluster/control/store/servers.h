// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which nodes are asked when something is done to keys, to the store or to the members.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/cluster_status.h"
#include "cluster/control/store/node_access.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::control {

inline constexpr std::int64_t kWriteWithinMs = 15'000;  // at the classroom pace, a write takes seconds

// 0: it knows of none, or does not answer.
std::uint64_t leaderSeenBy(const NodeSpec& node, const client::Credentials& credentials, const NodeAccess& access);

// The running nodes, but for one, the leader first: it alone promotes, and judges by its own connections.
std::vector<NodeSpec> runningNodes(const ClusterStatus& status, const std::string& without, const NodeAccess& access);

// For clients of those nodes, with the patience that writes need. Errc::unavailable if none runs.
base::Result<client::ClientOptions> storeServers(const ClusterStatus& status, const NodeAccess& access);
base::Error noneToAsk();

}  // namespace raftarium::control
