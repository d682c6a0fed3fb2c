// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/etcd_differences.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/observe/availability.h"

#include <algorithm>

namespace raftarium::observe {

bool leadsDespiteSlowDisk(const ClusterState& state, NodeId id, const DiskFaults& disk) {
    const NodeState* const node = state.node(id);
    if (node == nullptr || !node->evidence.isAllReported() || hangs(disk) || !canCommit(state, id)) return false;
    const TimeNs timeoutNs = node->pace.tickNs * node->pace.electionTicks;
    const auto isSlowToo = [&](NodeId other) {
        return other != id && state.node(other) != nullptr && state.node(other)->disk.syncDelayNs > 0;
    };
    const std::vector<NodeId>& voters = state.configuration.voters;
    return timeoutNs > 0 && disk.syncDelayNs > timeoutNs && voters.size() > 2 &&
           std::ranges::none_of(voters, isSlowToo);
}

}  // namespace raftarium::observe
