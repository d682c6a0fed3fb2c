// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// summaryOf() describes a puzzle's position without times or IDs, so that two games can be compared.
#pragma once

#include "cluster/teaching/exercise/puzzle/game.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <format>
#include <string>

namespace raftarium::exercise::fixtures {

inline std::string summaryOf(const Position& position) {
    const observe::ClusterState& state = position.state;
    std::string out;
    for (const observe::NodeState* node : lesson::fact_tables::members(state)) {
        out += std::format("{} process {} role {} term {} vote {} commit {} revision {} log", node->name,
                           static_cast<int>(node->process), static_cast<int>(node->role), node->term,
                           state.nameOf(node->votedFor), node->log.commitIndex, node->revision);
        for (std::uint64_t index = node->log.firstIndex; index <= node->log.lastIndex; ++index)
            if (const observe::LogEntry* const entry = node->log.find(index))
                out += std::format(" {}{}{}", entry->term, entry->operation->key, entry->operation->value);
        out += '\n';
    }
    for (const observe::ClientStatus& client : state.clients)
        out += std::format("{} phase {} revision {}\n", client.name, static_cast<int>(client.phase), client.revision);
    for (const LabeledMove& legal : position.legal) out += std::format("{} {}; ", legal.move.line(), legal.detail.en);
    for (const GoalResult& goal : position.goals) out += goal.reason.en + ' ';
    return out;
}

}  // namespace raftarium::exercise::fixtures
