// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function words a change that the user has made to a lesson's cluster.
#pragma once

#include "cluster/teaching/lesson/action_kinds.h"

namespace raftarium::gui {

inline constexpr base::TextTemplate kKilledNode = RAFTARIUM_TEXT("Lesson", "You killed {0}.");

// `action` is null for a client's request.
inline base::Text disturbanceOf(const control::Action* action) {
    constexpr base::TextTemplate kRequest = RAFTARIUM_TEXT("Lesson", "You sent a request.");
    if (action == nullptr) return {kRequest, {}};
    const lesson::Command command(*action);
    if (lesson::isActionOf<control::Put, control::DeleteKey>(command)) return {kRequest, {}};
    const std::vector<std::string> nodes = command.nodeNames();
    if (nodes.size() != 1 || nodes.front() == "*") return {RAFTARIUM_TEXT("Lesson", "You changed the cluster."), {}};
    return {lesson::isActionOf<control::KillNode>(command) ? kKilledNode : RAFTARIUM_TEXT("Lesson", "You changed {0}."),
            {nodes.front()}};
}

}  // namespace raftarium::gui
