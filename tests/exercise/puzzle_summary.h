// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// summaryOf() describes a puzzle's position without times or IDs, so that two games can be compared.
#pragma once

#include "cluster/exercise/puzzle/game.h"
#include "cluster/lesson/fact_tables.h"

#include <sstream>
#include <string>

namespace raftarium::exercise::fixtures {

inline std::string summaryOf(const Position& position) {
    const observe::ClusterState& state = position.state;
    std::ostringstream out;
    for (const observe::NodeState* node : lesson::fact_tables::members(state)) {
        out << node->name << " process " << static_cast<int>(node->process) << " role " << static_cast<int>(node->role)
            << " term " << node->term << " vote " << state.nameOf(node->votedFor) << " commit " << node->log.commitIndex
            << " revision " << node->revision << " log";
        for (std::uint64_t index = node->log.firstIndex; index <= node->log.lastIndex; ++index)
            if (const observe::LogEntry* const entry = node->log.find(index))
                out << ' ' << entry->term << entry->operation->key << entry->operation->value;
        out << '\n';
    }
    for (const observe::ClientStatus& client : state.clients)
        out << client.name << " phase " << static_cast<int>(client.phase) << " revision " << client.revision << '\n';
    for (const LabeledMove& legal : position.legal) out << legal.move.line() << ' ' << legal.detail.en << "; ";
    for (const GoalResult& goal : position.goals) out << goal.reason.en << ' ';
    return out.str();
}

}  // namespace raftarium::exercise::fixtures
