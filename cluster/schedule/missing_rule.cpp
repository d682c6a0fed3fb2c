// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/schedule/missing_rule.h"

#include <algorithm>

namespace raftarium::schedule {
namespace {

using observe::Property;
using telemetry::Rule;

const RuleWords kNone{};

const RuleWords kRules[] = {
    {MissingRule::oneVoteATerm, "one-vote-a-term", RAFTARIUM_TEXT("MissingRule", "One vote a term"),
     RAFTARIUM_TEXT("MissingRule", "A member votes for everybody who asks in a term."), Rule::oneVotePerTerm,
     Property::electionSafety},
    {MissingRule::newerLogWins, "newer-log-wins", RAFTARIUM_TEXT("MissingRule", "The candidate’s log must be as new"),
     RAFTARIUM_TEXT("MissingRule", "A member votes for candidates that lack entries which it has."), Rule::logUpToDate,
     Property::leaderCompleteness},
    {MissingRule::ownTermCommits, "own-term-commits",
     RAFTARIUM_TEXT("MissingRule", "Only copies of the own term’s entries count"),
     RAFTARIUM_TEXT("MissingRule", "A leader commits an entry of an older term as soon as a majority has it."),
     Rule::commitOwnTermOnly, Property::leaderCompleteness},
    {MissingRule::cutOnlyConflicts, "cut-only-conflicts",
     RAFTARIUM_TEXT("MissingRule", "Only entries that differ are cut off"),
     RAFTARIUM_TEXT("MissingRule", "An append removes whatever stands behind its last entry."), Rule::conflictTruncated,
     Property::leaderCompleteness},
    {MissingRule::learnersDoNotCount, "learners-do-not-count", RAFTARIUM_TEXT("MissingRule", "Learners do not count"),
     RAFTARIUM_TEXT("MissingRule", "A learner’s copy counts towards the majority."), Rule::learnerNotCounted,
     Property::leaderCompleteness},
    {MissingRule::committedFirst, "committed-first", RAFTARIUM_TEXT("MissingRule", "Committed first, then applied"),
     RAFTARIUM_TEXT("MissingRule", "A member applies what it has stored, committed or not."), Rule::majorityCommits,
     Property::stateMachineSafety},
    {MissingRule::readsAskMajority, "reads-ask-a-majority",
     RAFTARIUM_TEXT("MissingRule", "Before a read a majority confirms the leader (ReadIndex)"),
     RAFTARIUM_TEXT("MissingRule", "Whoever believes that it leads answers reads at once."), Rule::readIndexConfirmed,
     Property::linearizability},
    {MissingRule::votesAreStored, "votes-are-stored",
     RAFTARIUM_TEXT("MissingRule", "A vote is on disk before it is told"),
     RAFTARIUM_TEXT("MissingRule", "A member that starts again has forgotten its vote."), Rule::unknown,
     Property::electionSafety},
    {MissingRule::answerAfterDisk, "answer-after-disk", RAFTARIUM_TEXT("MissingRule", "Answer after the disk"),
     RAFTARIUM_TEXT("MissingRule", "A member confirms entries that its disk does not have yet."), Rule::unknown,
     Property::leaderCompleteness},
    {MissingRule::higherTermWins, "higher-term-wins", RAFTARIUM_TEXT("MissingRule", "A higher term ends the lead"),
     RAFTARIUM_TEXT("MissingRule", "A leader that hears of a higher term leads on in that term."),
     Rule::higherTermStepsDown, Property::electionSafety},
    {MissingRule::readsNeedOwnTerm, "reads-need-own-term",
     RAFTARIUM_TEXT("MissingRule", "A new leader commits an entry before it answers reads"),
     RAFTARIUM_TEXT("MissingRule", "A new leader answers reads before it knows what is committed."),
     Rule::readNeedsOwnTerm, Property::linearizability},
    {MissingRule::commitWhatMatches, "commit-what-matches",
     RAFTARIUM_TEXT("MissingRule", "Only what matches the leader’s log is committed"),
     RAFTARIUM_TEXT("MissingRule", "A follower commits up to the leader’s index, whatever stands there."),
     Rule::followLeadersCommit, Property::stateMachineSafety},
    {MissingRule::bothMajorities, "both-majorities", RAFTARIUM_TEXT("MissingRule", "A majority of both configurations"),
     RAFTARIUM_TEXT("MissingRule", "While members change, a majority of the new ones decides alone."),
     Rule::majorityCommits, Property::leaderCompleteness},
    {MissingRule::previousMustMatch, "previous-must-match",
     RAFTARIUM_TEXT("MissingRule", "The entry before an append must match"),
     RAFTARIUM_TEXT("MissingRule", "A follower takes an append behind any entry at all."), Rule::logMatching,
     Property::logMatching},
    {MissingRule::freshReadIds, "fresh-read-ids", RAFTARIUM_TEXT("MissingRule", "Each read has an id of its own"),
     RAFTARIUM_TEXT("MissingRule", "The answer to an older question confirms a newer read."), Rule::readIndexConfirmed,
     Property::linearizability},
    {MissingRule::firstEntry, "first-entry", RAFTARIUM_TEXT("MissingRule", "A new leader writes an empty entry"),
     RAFTARIUM_TEXT("MissingRule", "What an earlier leader left uncommitted waits until somebody writes."),
     Rule::unknown, std::nullopt},
    {MissingRule::preVote, "pre-vote", RAFTARIUM_TEXT("MissingRule", "PreVote: ask first, then raise the term"),
     RAFTARIUM_TEXT("MissingRule", "A member that was cut off comes back and ends the lead of a healthy leader."),
     Rule::preVoteFirst, std::nullopt, true},
    {MissingRule::checkQuorum, "check-quorum",
     RAFTARIUM_TEXT("MissingRule", "CheckQuorum: a leader without a majority steps down"),
     RAFTARIUM_TEXT("MissingRule", "A leader that was cut off goes on believing that it leads."), Rule::checkQuorum,
     std::nullopt, true},
};

}  // namespace

std::span<const RuleWords> missingRules() { return kRules; }

const RuleWords& wordsOf(MissingRule rule) {
    const auto found =
        std::find_if(std::begin(kRules), std::end(kRules), [rule](const RuleWords& one) { return one.rule == rule; });
    return found == std::end(kRules) ? kNone : *found;
}

std::optional<MissingRule> missingRule(std::string_view name) {
    for (const RuleWords& one : kRules)
        if (name == one.name) return one.rule;
    return std::nullopt;
}

}  // namespace raftarium::schedule
