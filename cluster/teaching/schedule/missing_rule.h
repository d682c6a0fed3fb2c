// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MissingRule lists the Raft rules that can be disabled to show what each one is for. Most can only be disabled in
// raftarium-node-mutant (tools/mutant); two are options of every node.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/common/telemetry/causes.h"
#include "cluster/observe/checks/violation.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace raftarium::schedule {

enum class MissingRule : std::uint8_t {
    none,
    oneVoteATerm,
    newerLogWins,
    ownTermCommits,
    cutOnlyConflicts,
    learnersDoNotCount,
    committedFirst,
    readsAskMajority,
    votesAreStored,
    answerAfterDisk,
    higherTermWins,
    readsNeedOwnTerm,
    commitWhatMatches,
    bothMajorities,
    previousMustMatch,
    freshReadIds,
    // These rules were added after the paper. Disabling them costs availability, not safety.
    firstEntry,
    preVote,
    checkQuorum,
};

struct RuleInfo {
    MissingRule rule = MissingRule::none;
    const char* name = "";       // as in files and commands: "one-vote-a-term"
    base::TextTemplate title;    // "One vote per term"
    base::TextTemplate without;  // a sentence about what a node does without it
    // The corresponding rule in the rule book, or unknown if there is none.
    telemetry::Rule inBook = telemetry::Rule::unknown;
    // The safety property that the rule protects; empty if it only affects availability.
    std::optional<observe::Property> keeps;
    bool isSwitch = false;  // an option of every node, not only of the mutant
};

std::span<const RuleInfo> missingRules();  // excludes `none`
const RuleInfo& ruleInfo(MissingRule rule);
std::optional<MissingRule> missingRule(std::string_view name);

}  // namespace raftarium::schedule
