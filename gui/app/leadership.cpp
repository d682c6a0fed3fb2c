// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/leadership.h"

#include <algorithm>

namespace raftarium::gui {

Leadership leadershipOf(const observe::ClusterState& state) {
    const auto& voters = state.configuration.voters;
    for (const auto& [id, node] : state.nodes) {
        if (node.left || node.role != observe::Role::leader || node.process == observe::ProcessState::stopped) continue;
        const auto followers =
            std::count_if(voters.begin(), voters.end(), [&, leader = id, term = node.term](observe::NodeId voter) {
                const observe::NodeState* other = state.node(voter);
                return other && other->process != observe::ProcessState::stopped && other->term == term &&
                       (voter == leader || other->leader == leader);
            });
        if (2 * static_cast<std::size_t>(followers) > voters.size()) return {id, node.term};
    }
    return {state.leader, state.term};
}

}  // namespace raftarium::gui
