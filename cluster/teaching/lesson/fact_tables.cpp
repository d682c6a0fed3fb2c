// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>

namespace raftarium::lesson::fact_tables {

const NodeState* member(const ClusterState& state, const Value& name) {
    const auto* text = std::get_if<std::string>(&name);
    if (text == nullptr || text->empty()) return nullptr;
    for (const auto& [id, node] : state.nodes)
        if (!node.left && node.name == *text) return &node;
    return nullptr;
}

std::vector<const NodeState*> members(const ClusterState& state) {
    std::vector<const NodeState*> out;
    for (const auto& [id, node] : state.nodes)
        if (id != 0 && !node.left && !node.name.empty()) out.push_back(&node);
    std::sort(out.begin(), out.end(), [](const NodeState* a, const NodeState* b) {
        return a->name.size() != b->name.size() ? a->name.size() < b->name.size() : a->name < b->name;
    });
    return out;
}

const NodeState* leaderOf(const ClusterState& state) {
    const NodeState* found = nullptr;
    for (const NodeState* node : members(state))
        if (runs(*node) && node->role == Role::leader && (found == nullptr || node->term > found->term)) found = node;
    // The other members can have a leader that is unreachable from here.
    const NodeState* const named = state.node(state.leader);
    return named != nullptr && named->process == ProcessState::unreachable ? named : found;
}

}  // namespace raftarium::lesson::fact_tables
