// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/quorum.h"

#include <algorithm>

namespace raftarium::gui {
namespace {

bool reportsRole(const observe::NodeState& node) {
    return node.process == observe::ProcessState::running && node.has(observe::Facet::role);
}

bool mayFollow(const observe::ClusterState& state, observe::NodeId id, observe::NodeId leader) {
    const observe::NodeState* node = state.node(id);
    if (node == nullptr || node->process == observe::ProcessState::unreachable) return true;
    if (!reportsRole(*node)) return node->process == observe::ProcessState::running;
    return node->leader == leader;
}

}  // namespace

QuorumState quorumStateOf(const observe::ClusterState& state) {
    const auto& voters = state.configuration.voters;
    QuorumState quorum = QuorumState::unknown;
    for (const auto& entry : state.nodes) {
        if (entry.second.left || !reportsRole(entry.second)) continue;
        quorum = QuorumState::absent;
        const observe::NodeId leader = entry.second.leader;
        const auto follows = [&](observe::NodeId id) { return mayFollow(state, id, leader); };
        if (leader == 0 || !follows(leader)) continue;
        if (voters.empty() || 2 * std::ranges::count_if(voters, follows) > std::ssize(voters))
            return QuorumState::present;
    }
    return quorum;
}

bool lacksMemberList(const observe::ClusterState& state) {
    const auto isPolled = [](const auto& entry) {
        // A member that denies Status to this user reveals only its revision.
        const observe::NodeState& node = entry.second;
        return (node.known || node.revision > 0) && !node.has(observe::Facet::messages);
    };
    return state.configuration.voters.empty() && std::ranges::any_of(state.nodes, isPolled);
}

}  // namespace raftarium::gui
