// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The rules of the protocol (figure 2 of the Raft paper, and what etcd adds), in the order in which they are tested,
// each with the condition that it tests. What a rule decided is computed from its values (telemetry/causes.h) alone.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace raftarium::observe {

enum class RuleGroup : std::uint8_t { everyMessage, votes, elections, appends, leader, reads, members };
base::TextTemplate titleOf(RuleGroup group);

// What a member can be told to do without.
enum class RuleSwitch : std::uint8_t { always, preVote, checkQuorum };

// passed: the next rule is tested, or what was asked for is done. waits: not yet, but nothing is refused.
enum class RuleOutcome : std::uint8_t { passed, refused, waits };
RuleOutcome outcomeOf(Rule rule, std::span<const std::uint64_t> values);

struct RuleEntry {
    Rule rule = Rule::unknown;
    RuleGroup group = RuleGroup::everyMessage;
    RuleSwitch needs = RuleSwitch::always;
    base::TextTemplate title;
};
// Every rule once, group by group.
std::span<const RuleEntry> ruleBook();
bool isOn(const RuleEntry& entry, const Pace& pace);

// The two sides that a rule compares, and what came of it, for people.
struct RuleDecision {
    struct Side {
        base::Text who;
        std::uint64_t value = 0;
        std::optional<std::uint64_t> second;
    };
    RuleOutcome outcome = RuleOutcome::passed;
    std::vector<Side> sides;  // two, or none
    bool terms = false;       // the values are terms; the second ones are indexes
    std::string comparison;   // "2 < 3": what decided it
    base::Text said;
};
// In a joint configuration a majority of the new voters has an entry, but too few of the old ones.
bool onlyOldVotersLack(Rule rule, std::span<const std::uint64_t> values);
// `names` are those of the members in `state`.
RuleDecision decisionOf(Rule rule, std::span<const std::uint64_t> values, const ClusterState& state);

// The rules that the node tested last, one after the other: the last of them decided.
std::vector<Rule> lastDecision(const NodeState& node);

}  // namespace raftarium::observe
