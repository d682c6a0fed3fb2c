// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/rules/rule_book.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::observe {

namespace {

constexpr std::array kBook = {
    RuleEntry{Rule::oldTermIgnored, RuleGroup::everyMessage, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Reject messages from an older term")},
    RuleEntry{Rule::higherTermStepsDown, RuleGroup::everyMessage, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Adopt any higher term")},
    RuleEntry{Rule::unknownSenderIgnored, RuleGroup::everyMessage, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Only count responses from members")},
    RuleEntry{Rule::leaderLease, RuleGroup::votes, RuleSwitch::checkQuorum,
              RAFTARIUM_TEXT("Rules", "Ignore candidates while the leader is active")},
    RuleEntry{Rule::oneVotePerTerm, RuleGroup::votes, RuleSwitch::always, RAFTARIUM_TEXT("Rules", "One vote per term")},
    RuleEntry{Rule::logUpToDate, RuleGroup::votes, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "The candidate's log must be up to date")},
    RuleEntry{Rule::learnerWaits, RuleGroup::elections, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "A learner never campaigns")},
    RuleEntry{Rule::electionTimeout, RuleGroup::elections, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Campaign when the election timeout elapses")},
    RuleEntry{Rule::preVoteFirst, RuleGroup::elections, RuleSwitch::preVote,
              RAFTARIUM_TEXT("Rules", "PreVote: poll the voters before raising the term")},
    RuleEntry{Rule::majorityElects, RuleGroup::elections, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "A majority of votes elects a leader")},
    RuleEntry{Rule::leaderOfTerm, RuleGroup::elections, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Follow the leader of this term")},
    RuleEntry{Rule::committedStays, RuleGroup::appends, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Committed entries are never compared again")},
    RuleEntry{Rule::logMatching, RuleGroup::appends, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "The logs must match just before the new entries")},
    RuleEntry{Rule::conflictTruncated, RuleGroup::appends, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Truncate the log at the first conflict")},
    RuleEntry{Rule::followLeadersCommit, RuleGroup::appends, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Commit up to the leader's commit index")},
    RuleEntry{Rule::snapshotIfNewer, RuleGroup::appends, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Accept a snapshot only if it is ahead of the commit index")},
    RuleEntry{Rule::staleAnswerIgnored, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Ignore a stale rejection")},
    RuleEntry{Rule::answerMovesMatch, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "A response advances matchIndex and nextIndex")},
    RuleEntry{Rule::refusalMovesNext, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "After a rejection, retry with earlier entries")},
    RuleEntry{Rule::snapshotInstead, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Send a snapshot if the entries were trimmed")},
    RuleEntry{Rule::learnerNotCounted, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "A learner does not count toward the quorum")},
    RuleEntry{Rule::majorityCommits, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Commit once a majority has the entry")},
    RuleEntry{Rule::commitOwnTermOnly, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Only commit current-term entries by counting replicas")},
    RuleEntry{Rule::checkQuorum, RuleGroup::leader, RuleSwitch::checkQuorum,
              RAFTARIUM_TEXT("Rules", "CheckQuorum: the leader must hear from a majority")},
    RuleEntry{Rule::proposalDropped, RuleGroup::leader, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Drop a proposal that cannot be accepted")},
    RuleEntry{Rule::readNeedsOwnTerm, RuleGroup::reads, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Reads wait for a commit in the current term")},
    RuleEntry{Rule::readIndexConfirmed, RuleGroup::reads, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "A majority confirms the leader before a read")},
    RuleEntry{Rule::oneChangeAtATime, RuleGroup::members, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "One membership change at a time")},
    RuleEntry{Rule::transferStarted, RuleGroup::members, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Transfer leadership on request")},
    RuleEntry{Rule::successorHasAll, RuleGroup::members, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "The next leader must have the whole log")},
    RuleEntry{Rule::transferAborted, RuleGroup::members, RuleSwitch::always,
              RAFTARIUM_TEXT("Rules", "Abort a leadership transfer that takes too long")},
};

// Rules without a common message were tested one after the other if so little time lies between them.
constexpr TimeNs kTogether = 200'000;

}  // namespace

base::TextTemplate titleOf(RuleGroup group) {
    switch (group) {
        case RuleGroup::everyMessage:
            return RAFTARIUM_TEXT("Rules", "On any message");
        case RuleGroup::votes:
            return RAFTARIUM_TEXT("Rules", "On RequestVote");
        case RuleGroup::elections:
            return RAFTARIUM_TEXT("Rules", "To become leader");
        case RuleGroup::appends:
            return RAFTARIUM_TEXT("Rules", "On AppendEntries");
        case RuleGroup::leader:
            return RAFTARIUM_TEXT("Rules", "As leader");
        case RuleGroup::reads:
            return RAFTARIUM_TEXT("Rules", "Reads");
        case RuleGroup::members:
            break;
    }
    return RAFTARIUM_TEXT("Rules", "Membership and leadership transfer");
}

std::span<const RuleEntry> ruleBook() { return kBook; }

bool isOn(const RuleEntry& entry, const Pace& pace) {
    return entry.needs == RuleSwitch::always || (entry.needs == RuleSwitch::preVote && pace.preVote) ||
           (entry.needs == RuleSwitch::checkQuorum && pace.checkQuorum);
}

std::vector<Rule> lastDecision(const NodeState& node) {
    const FiredRule* last = nullptr;
    for (const auto& [rule, fired] : node.rules)
        if (!last || std::pair(fired.atNs, fired.sequence) > std::pair(last->atNs, last->sequence)) last = &fired;
    if (!last) return {};
    std::vector<std::pair<std::uint64_t, Rule>> tested;
    for (const auto& [rule, fired] : node.rules) {
        const bool together = last->cause.known() ? fired.cause == last->cause
                                                  : !fired.cause.known() && last->atNs - fired.atNs < kTogether;
        if (together) tested.emplace_back(fired.sequence, rule);
    }
    std::sort(tested.begin(), tested.end());
    std::vector<Rule> out;
    for (const auto& [sequence, rule] : tested) out.push_back(rule);
    return out;
}

}  // namespace raftarium::observe
