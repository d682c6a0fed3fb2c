// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/missing_rule.h"

#include <algorithm>

namespace raftarium::schedule {
namespace {

using observe::Property;
using telemetry::Rule;

const RuleInfo kNone{};

const RuleInfo kRules[] = {
    {MissingRule::oneVoteATerm, "one-vote-a-term", RAFTARIUM_TEXT("MissingRule", "One vote per term"),
     RAFTARIUM_TEXT("MissingRule", "A node votes for every candidate that requests its vote, even in the same term."),
     Rule::oneVotePerTerm, Property::electionSafety},
    {MissingRule::newerLogWins, "newer-log-wins",
     RAFTARIUM_TEXT("MissingRule", "The candidate’s log must be up to date"),
     RAFTARIUM_TEXT("MissingRule",
                    "A node votes for a candidate even if the candidate is missing entries that the node has."),
     Rule::logUpToDate, Property::leaderCompleteness},
    {MissingRule::ownTermCommits, "own-term-commits",
     RAFTARIUM_TEXT("MissingRule", "Only count replicas of current-term entries"),
     RAFTARIUM_TEXT("MissingRule",
                    "A leader commits an entry from an older term as soon as a majority has stored that entry."),
     Rule::commitOwnTermOnly, Property::leaderCompleteness},
    {MissingRule::cutOnlyConflicts, "cut-only-conflicts",
     RAFTARIUM_TEXT("MissingRule", "Only truncate conflicting entries"),
     RAFTARIUM_TEXT("MissingRule",
                    "A follower deletes everything after the entries it just received, even if nothing conflicts."),
     Rule::conflictTruncated, Property::leaderCompleteness},
    {MissingRule::learnersDoNotCount, "learners-do-not-count",
     RAFTARIUM_TEXT("MissingRule", "Learners do not count toward the quorum"),
     RAFTARIUM_TEXT("MissingRule", "A learner’s copy of an entry counts toward the majority."), Rule::learnerNotCounted,
     Property::leaderCompleteness},
    {MissingRule::committedFirst, "committed-first", RAFTARIUM_TEXT("MissingRule", "Commit before applying"),
     RAFTARIUM_TEXT("MissingRule", "A node applies every entry it has stored, committed or not."),
     Rule::majorityCommits, Property::stateMachineSafety},
    {MissingRule::readsAskMajority, "reads-ask-a-majority",
     RAFTARIUM_TEXT("MissingRule", "A majority confirms the leader before a read (ReadIndex)"),
     RAFTARIUM_TEXT("MissingRule", "Any node that believes it is the leader serves reads immediately."),
     Rule::readIndexConfirmed, Property::linearizability},
    {MissingRule::votesAreStored, "votes-are-stored", RAFTARIUM_TEXT("MissingRule", "Persist a vote before sending it"),
     RAFTARIUM_TEXT("MissingRule", "A node forgets its vote when it restarts."), Rule::unknown,
     Property::electionSafety},
    {MissingRule::answerAfterDisk, "answer-after-disk", RAFTARIUM_TEXT("MissingRule", "Acknowledge only after fsync"),
     RAFTARIUM_TEXT("MissingRule", "A node acknowledges entries that are not on its disk yet."), Rule::unknown,
     Property::leaderCompleteness},
    {MissingRule::higherTermWins, "higher-term-wins", RAFTARIUM_TEXT("MissingRule", "Step down on a higher term"),
     RAFTARIUM_TEXT("MissingRule", "A leader that sees a higher term adopts that term but stays leader."),
     Rule::higherTermStepsDown, Property::electionSafety},
    {MissingRule::readsNeedOwnTerm, "reads-need-own-term",
     RAFTARIUM_TEXT("MissingRule", "A new leader commits an entry before serving reads"),
     RAFTARIUM_TEXT("MissingRule", "A new leader serves reads before it knows which entries are committed."),
     Rule::readNeedsOwnTerm, Property::linearizability},
    {MissingRule::commitWhatMatches, "commit-what-matches",
     RAFTARIUM_TEXT("MissingRule", "Only commit entries that match the leader’s log"),
     RAFTARIUM_TEXT(
         "MissingRule",
         "A follower commits up to the leader’s commit index, even if its entries differ from the leader’s entries."),
     Rule::followLeadersCommit, Property::stateMachineSafety},
    {MissingRule::bothMajorities, "both-majorities",
     RAFTARIUM_TEXT("MissingRule", "Require a majority in both configurations"),
     RAFTARIUM_TEXT("MissingRule",
                    "During a membership change, a majority of the new configuration is enough to make decisions."),
     Rule::majorityCommits, Property::leaderCompleteness},
    {MissingRule::previousMustMatch, "previous-must-match",
     RAFTARIUM_TEXT("MissingRule", "The logs must match just before the new entries"),
     RAFTARIUM_TEXT(
         "MissingRule",
         "A follower accepts new entries without checking that the preceding entry matches the leader’s log."),
     Rule::logMatching, Property::logMatching},
    {MissingRule::freshReadIds, "fresh-read-ids", RAFTARIUM_TEXT("MissingRule", "Each read has a unique ID"),
     RAFTARIUM_TEXT("MissingRule", "A late response to an older request is mistaken for confirmation of a newer read."),
     Rule::readIndexConfirmed, Property::linearizability},
    {MissingRule::firstEntry, "first-entry", RAFTARIUM_TEXT("MissingRule", "A new leader writes an empty entry"),
     RAFTARIUM_TEXT("MissingRule", "A new leader appends nothing to its log until a client writes."), Rule::unknown,
     std::nullopt},
    {MissingRule::preVote, "pre-vote",
     RAFTARIUM_TEXT("MissingRule", "PreVote: poll the voters before raising the term"),
     RAFTARIUM_TEXT("MissingRule", "A node raises its term as soon as its timer runs out."), Rule::preVoteFirst,
     std::nullopt, true},
    {MissingRule::checkQuorum, "check-quorum",
     RAFTARIUM_TEXT("MissingRule", "CheckQuorum: a leader without a majority steps down"),
     RAFTARIUM_TEXT("MissingRule", "A leader never checks whether a majority still responds."), Rule::checkQuorum,
     std::nullopt, true},
};

}  // namespace

std::span<const RuleInfo> missingRules() { return kRules; }

const RuleInfo& ruleInfo(MissingRule rule) {
    const auto found =
        std::find_if(std::begin(kRules), std::end(kRules), [rule](const RuleInfo& one) { return one.rule == rule; });
    return found == std::end(kRules) ? kNone : *found;
}

std::optional<MissingRule> missingRule(std::string_view name) {
    for (const RuleInfo& one : kRules)
        if (name == one.name) return one.rule;
    return std::nullopt;
}

}  // namespace raftarium::schedule
