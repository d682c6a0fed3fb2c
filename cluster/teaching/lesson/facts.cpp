// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/facts.h"

#include "cluster/teaching/lesson/exercise_facts.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <vector>

namespace raftarium::lesson {

std::span<const Fact> facts() {
    static const std::vector<Fact> all = [] {
        std::vector<Fact> out;
        const auto add = [&out](std::span<const Fact> table) { out.insert(out.end(), table.begin(), table.end()); };
        add(fact_tables::roleFacts());
        add(fact_tables::logFacts());
        add(fact_tables::storageFacts());
        add(fact_tables::keyFacts());
        add(exerciseFacts());
        return out;
    }();
    return all;
}

const Fact* findFact(std::string_view name) {
    for (const Fact& fact : facts())
        if (name == fact.name) return &fact;
    return nullptr;
}

bool isReservedName(std::string_view name) {
    const Fact* const fact = findFact(name);
    return fact != nullptr && !fact->sharesName;
}

bool isKnown(const Fact& fact, const observe::ClusterState& state, std::span<const Value> arguments) {
    if (fact.needs.facets.empty()) return true;
    const auto hasFacets = [&fact](const observe::NodeState& node) {
        return fact.needs.facets.isKnownIn(node.evidence);
    };
    const auto any = [&] { return std::ranges::any_of(state.nodes, [&](auto& one) { return hasFacets(one.second); }); };
    switch (fact.needs.of) {
        case Needs::Of::node: {
            if (arguments.empty()) return any();
            const observe::NodeState* const node = fact_tables::member(state, arguments[0]);
            return node == nullptr || hasFacets(*node);
        }
        case Needs::Of::leader: {
            const observe::NodeState* const leader = fact_tables::leaderOf(state);
            return leader == nullptr ? any() : hasFacets(*leader);
        }
        case Needs::Of::everyNode:
            return std::ranges::all_of(state.nodes, [&](const auto& one) {
                const observe::NodeState& node = one.second;
                const bool isDown =
                    node.process == observe::ProcessState::stopped || node.process == observe::ProcessState::starting;
                return node.left || hasFacets(node) || (isDown && node.evidence.isEmpty());
            });
        case Needs::Of::anyNode:
            break;
    }
    return any();
}

}  // namespace raftarium::lesson
