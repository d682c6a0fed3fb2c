// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the deliberate differences from etcd that can be seen on the stage. Captions and the feed point them out.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <array>
#include <string_view>

namespace raftarium::observe {

struct EtcdDifference {
    std::string_view topic;       // its row under "Differences from etcd" in resources/guide/reference/node.md
    base::TextTemplate sentence;  // follows a sentence about the Raftarium node
};

inline constexpr EtcdDifference kSlowLeaderDisk{
    "a leader with a slow disk",
    RAFTARIUM_TEXT("Caption", "In etcd, its heartbeats would wait for the disk, and a follower could take over.")};
inline constexpr EtcdDifference kLeaderRemoval{
    "removing the leader",
    RAFTARIUM_TEXT("Caption", "The leader hands over first, while etcd's leader would simply stop.")};

inline constexpr EtcdDifference kWriteDuringTransfer{"a write during a leadership transfer",
                                                     RAFTARIUM_TEXT("Caption", "etcd would drop the write.")};
inline constexpr EtcdDifference kForcedCluster{
    "`--force-new-cluster`",
    RAFTARIUM_TEXT("Caption", "It commits its whole log, while etcd would drop the uncommitted entries.")};
inline constexpr std::array kEtcdDifferences{kForcedCluster, kSlowLeaderDisk, kLeaderRemoval, kWriteDuringTransfer};

// The node is a working leader, and with `disk`, each of its fsyncs outlasts an election timeout. No other voter's disk
// is slow.
bool leadsDespiteSlowDisk(const ClusterState& state, NodeId id, const DiskFaults& disk);

}  // namespace raftarium::observe
