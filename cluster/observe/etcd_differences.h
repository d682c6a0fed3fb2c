// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This is a deliberate difference from etcd that can be seen on the stage. The feed points it out.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <string_view>

namespace raftarium::observe {

struct EtcdDifference {
    std::string_view topic;       // its row under "Differences from etcd" in resources/guide/reference/node.md
    base::TextTemplate sentence;  // follows a sentence about the Raftarium node
};

inline constexpr EtcdDifference kSlowLeaderDisk{
    "a leader with a slow disk",
    RAFTARIUM_TEXT("Caption", "In etcd, its heartbeats would wait for the disk, and a follower could take over.")};

// The node is a working leader, and with `disk`, each of its fsyncs outlasts an election timeout. No other voter's disk
// is slow.
bool leadsDespiteSlowDisk(const ClusterState& state, NodeId id, const DiskFaults& disk);

}  // namespace raftarium::observe
