// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/availability.h"

#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/observe/link_faults.h"

#include <algorithm>

namespace raftarium::observe {

std::vector<NodeId> allVoters(const ClusterState& state) {
    std::vector<NodeId> voters = state.configuration.voters;
    for (const NodeId id : state.configuration.votersOutgoing)
        if (std::count(voters.begin(), voters.end(), id) == 0) voters.push_back(id);
    return voters;
}

bool canAcknowledge(const ClusterState& state, NodeId id) {
    const NodeState* node = state.node(id);
    return node != nullptr && node->process == ProcessState::running && !hangs(node->disk);
}

bool linkDelivers(const ClusterState& state, NodeId from, NodeId to) {
    const LinkFaults faults = faultsOf(state, from, to);
    return !faults.cut && !faults.hold && faults.dropShare < 1;
}

bool areFaultsKnown(const ClusterState& state) {
    const std::vector<NodeId> voters = allVoters(state);
    return !voters.empty() && std::none_of(voters.begin(), voters.end(), [&state](NodeId id) {
        const NodeState* node = state.node(id);
        return node == nullptr || node->process == ProcessState::unreachable ||
               (node->process == ProcessState::running && !(node->known && node->has(Facet::messages)));
    });
}

static std::vector<NodeId> inReach(const ClusterState& state, NodeId id, std::vector<NodeId> voters) {
    std::erase_if(voters, [&](NodeId voter) {
        return !canAcknowledge(state, voter) ||
               (voter != id && !(linkDelivers(state, id, voter) && linkDelivers(state, voter, id)));
    });
    return voters;
}

std::vector<NodeId> votersInReach(const ClusterState& state, NodeId id) { return inReach(state, id, allVoters(state)); }

std::size_t countVotersUp(const ClusterState& state) {
    return static_cast<std::size_t>(std::ranges::count_if(state.configuration.voters, [&state](NodeId id) {
        return state.node(id) != nullptr && state.node(id)->process != ProcessState::stopped;
    }));
}

bool lacksOldQuorum(const ClusterState& state, const NodeState& node) {
    const Configuration& own = node.configuration;
    return !node.left && own.voters != state.configuration.voters && areFaultsKnown(state) &&
           !isQuorum(own, inReach(state, node.id, own.voters));
}

bool isQuorum(const Configuration& configuration, const std::vector<NodeId>& nodes) {
    const auto isMajorityOf = [&nodes](const std::vector<NodeId>& voters) {
        const auto isAmong = [&nodes](NodeId id) { return std::count(nodes.begin(), nodes.end(), id) > 0; };
        return 2 * std::count_if(voters.begin(), voters.end(), isAmong) > std::ssize(voters);
    };
    return isMajorityOf(configuration.voters) &&
           (configuration.votersOutgoing.empty() || isMajorityOf(configuration.votersOutgoing));
}

bool canCommit(const ClusterState& state, NodeId id) {
    const NodeState* leader = state.node(id);
    if (leader == nullptr || leader->left || leader->process != ProcessState::running || leader->role != Role::leader)
        return false;
    std::vector<NodeId> voters = votersInReach(state, id);
    std::erase_if(voters, [&](NodeId voter) { return state.node(voter)->term > leader->term; });
    return isQuorum(state.configuration, voters);
}

std::vector<NodeId> largestQuorum(const ClusterState& state) {
    std::vector<NodeId> largest;
    for (const NodeId id : allVoters(state)) {
        if (!canAcknowledge(state, id)) continue;
        std::vector<NodeId> voters = votersInReach(state, id);
        if (voters.size() > largest.size() && isQuorum(state.configuration, voters)) largest = std::move(voters);
    }
    return largest;
}

}  // namespace raftarium::observe
