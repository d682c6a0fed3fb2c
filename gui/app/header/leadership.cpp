// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/header/leadership.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::ProcessState;

// The last known role of a stopped or unreachable node says nothing about the present.
bool hasCurrentRole(const observe::NodeState& node) {
    return node.has(observe::Facet::role) && node.process != ProcessState::stopped &&
           node.process != ProcessState::unreachable;
}

bool isLeaderKnown(const observe::ClusterState& state) {
    bool allDown = !state.nodes.empty();
    for (const auto& [id, node] : state.nodes) {
        if (node.left) continue;
        if (hasCurrentRole(node)) return true;
        allDown = allDown && (node.process == ProcessState::stopped || node.process == ProcessState::starting);
    }
    return allDown;
}

}  // namespace

Leadership leadershipOf(const observe::ClusterState& state) {
    if (!isLeaderKnown(state)) return {0, state.term, false};
    const auto& voters = state.configuration.voters;
    for (const auto& [id, node] : state.nodes) {
        if (node.left || node.role != observe::Role::leader || !hasCurrentRole(node)) continue;
        const auto followers =
            std::count_if(voters.begin(), voters.end(), [&, leader = id, term = node.term](observe::NodeId voter) {
                const observe::NodeState* other = state.node(voter);
                return other && hasCurrentRole(*other) && other->term == term &&
                       (voter == leader || other->leader == leader);
            });
        if (2 * static_cast<std::size_t>(followers) > voters.size()) return {id, node.term};
    }
    return {state.leader, state.term};
}

}  // namespace raftarium::gui
