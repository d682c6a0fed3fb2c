// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A cluster's state without a cluster: members that run, n1 leading in term 2, with equal logs of three entries.
#pragma once

#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/observe/cluster_state.h"

#include <string>

namespace raftarium::lesson {

inline observe::NodeState& nodeOf(observe::ClusterState& state, int number) {
    return state.nodes[static_cast<observe::NodeId>(number)];
}

inline observe::ClusterState modelCluster(int nodes = 3) {
    observe::ClusterState state;
    state.term = 2;
    state.leader = 1;
    state.commitIndex = 3;
    state.nowNs = 1'000'000'000;
    for (int i = 1; i <= nodes; ++i) {
        observe::NodeState& node = nodeOf(state, i);
        node.id = static_cast<observe::NodeId>(i);
        node.name = "n" + std::to_string(i);
        node.process = observe::ProcessState::running;
        node.known = true;
        node.term = 2;
        node.leader = 1;
        node.role = i == 1 ? observe::Role::leader : observe::Role::follower;
        for (std::uint64_t index = 1; index <= 3; ++index)
            node.log.entries.pushBack(
                {index, 2, 0, telemetry::parseOldSummary("put x = " + std::to_string(index)), 9, 0});
        node.log.lastIndex = node.log.durableIndex = node.log.commitIndex = node.log.appliedIndex = 3;
        state.configuration.voters.push_back(node.id);
    }
    return state;
}

}  // namespace raftarium::lesson
