// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/rules/rule_check.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

constexpr std::size_t kMessagesKept = 256;  // a rule is told soon after the message that it answers

struct LastEntry {
    std::optional<std::uint64_t> term, index;
};
// An entry's term is known while the entry is; that of an empty log is 0.
LastEntry lastOf(const LogView& log) { return {log.termAt(log.lastIndex), log.lastIndex}; }

std::uint64_t countOf(const std::vector<NodeId>& voters, const std::vector<Progress>& progress, std::uint64_t index) {
    return static_cast<std::uint64_t>(std::count_if(voters.begin(), voters.end(), [&](NodeId voter) {
        return std::any_of(progress.begin(), progress.end(),
                           [&](const Progress& one) { return one.peer == voter && one.match >= index; });
    }));
}
std::uint64_t majorityOf(const std::vector<NodeId>& voters) { return voters.size() / 2 + 1; }

std::uint64_t valueOf(const std::vector<std::uint64_t>& values, std::size_t place) {
    return place < values.size() ? values[place] : 0;
}

std::string listOf(const std::vector<std::uint64_t>& values) {
    std::string out;
    for (const std::uint64_t value : values) out += (out.empty() ? "" : " ") + std::to_string(value);
    return out;
}

}  // namespace

const Message* RuleCheck::answeredBy(const Event& event, const Seen& seen) {
    if (!event.cause.isMessage()) return nullptr;
    const auto found = std::find_if(seen.received.rbegin(), seen.received.rend(),
                                    [&event](const Message& message) { return message.key == event.cause.message(); });
    return found == seen.received.rend() ? nullptr : &*found;
}

RuleCheck::Expected RuleCheck::expected(const RuleFired& fired, const Event& event, const NodeState& node,
                                        const Seen& seen) const {
    const Message* asked = answeredBy(event, seen);
    const auto from = [asked](auto member) -> std::optional<std::uint64_t> {
        return asked ? std::optional<std::uint64_t>(asked->*member) : std::nullopt;
    };
    const std::optional<std::uint64_t> any;
    const std::uint64_t first = valueOf(fired.values, 0);
    // The log of the member, as far as it was told.
    const bool told = seen.installing == 0;
    const LastEntry own = told ? lastOf(node.log) : LastEntry();
    const auto committed = told ? std::optional<std::uint64_t>(node.log.commitIndex) : std::nullopt;
    const auto termThere = told ? node.log.termAt(first) : std::nullopt;
    switch (fired.rule) {
        case Rule::oldTermIgnored:
        case Rule::staleAnswerIgnored:
            return {from(&Message::from), from(&Message::term), node.term};
        case Rule::higherTermStepsDown:
            return {node.term, from(&Message::term), from(&Message::from)};
        case Rule::leaderLease:
            return {from(&Message::term), from(&Message::from), any, any, node.pace.electionTicks};
        case Rule::oneVotePerTerm:
            return {from(&Message::term), node.votedFor, from(&Message::from), any, node.term, from(&Message::preVote)};
        case Rule::logUpToDate:
            return {from(&Message::logTerm), from(&Message::index), own.term, own.index, from(&Message::from)};
        case Rule::preVoteFirst:
            return {node.term, node.term + 1};
        case Rule::electionTimeout:
            return {any, any, node.term};
        case Rule::leaderOfTerm:
            return {from(&Message::term), from(&Message::from)};
        case Rule::committedStays:
            return {from(&Message::index), committed};
        case Rule::logMatching:
            return {from(&Message::index), from(&Message::logTerm), termThere, own.index, from(&Message::from)};
        case Rule::conflictTruncated:
            if (!seen.truncated) return {};
            return {seen.truncated->fromIndex, seen.truncated->fromTerm, termThere, seen.truncated->toIndex};
        case Rule::followLeadersCommit:
            return {from(&Message::commit), any, any};
        case Rule::answerMovesMatch:
            return {from(&Message::from), from(&Message::index), any};
        case Rule::majorityCommits:
            return {any, countOf(node.configuration.voters, node.progress, first),
                    majorityOf(node.configuration.voters)};
        case Rule::commitOwnTermOnly:
            return {any, termThere, node.term};
        case Rule::readNeedsOwnTerm:
            return {committed, termThere, node.term};
        case Rule::readIndexConfirmed:
            return {any, any, majorityOf(node.configuration.voters)};
        case Rule::checkQuorum:
            return {any, majorityOf(node.configuration.voters)};
        case Rule::successorHasAll:
            return {any, any, own.index};
        default:
            return {};
    }
}

std::optional<RuleCheck::Fault> RuleCheck::compare(const RuleFired& fired, const Event& event, const NodeState& node,
                                                   Seen& seen) {
    const Expected wanted = expected(fired, event, node, seen);
    std::uint64_t compared = 0;
    for (std::size_t place = 0; place < wanted.size(); ++place) {
        if (!wanted[place]) continue;
        ++compared;
        if (*wanted[place] == valueOf(fired.values, place)) continue;
        return Fault{event.node, fired.rule, event.atNs,
                     "value " + std::to_string(place) + " of (" + listOf(fired.values) + ") is " +
                         std::to_string(*wanted[place]) + " according to the preceding events"};
    }
    if (compared > 0) ++m_checked[static_cast<std::size_t>(fired.rule)];
    m_checkedValues += compared;
    if (fired.rule == Rule::majorityCommits) seen.majority = fired.values;
    if (fired.rule == Rule::commitOwnTermOnly) seen.ownTerm = fired.values;
    if (!event.cause.isMessage()) return std::nullopt;
    if (seen.message != event.cause.message()) {
        seen.message = event.cause.message();
        seen.answered.clear();
    }
    seen.answered[fired.rule] = fired.values;
    return std::nullopt;
}

// Who votes has passed all rules; who refuses has failed one.
std::optional<RuleCheck::Fault> RuleCheck::vote(const VoteCast& cast, const Event& event, const NodeState& node,
                                                const Seen& seen) const {
    if (cast.candidate == node.id || !event.cause.isMessage() || seen.message != event.cause.message())
        return std::nullopt;
    Rule failed = Rule::unknown;
    for (const Rule rule : {Rule::oldTermIgnored, Rule::leaderLease, Rule::oneVotePerTerm, Rule::logUpToDate}) {
        const auto tested = seen.answered.find(rule);
        if (tested != seen.answered.end() && outcomeOf(rule, tested->second) == RuleOutcome::refused) failed = rule;
    }
    const bool granted = cast.result == VoteResult::granted;
    if (granted == (failed == Rule::unknown)) return std::nullopt;
    return Fault{
        node.id, failed == Rule::unknown ? Rule::logUpToDate : failed, event.atNs,
        granted ? "a vote was granted in violation of a rule" : "a vote was rejected although all rules allow it"};
}

// A leader commits by counting: the two rules must have allowed this very entry.
std::optional<RuleCheck::Fault> RuleCheck::commit(const CommitAdvanced& commit, const Event& event,
                                                  const NodeState& node, const Seen& seen) const {
    if (node.role != Role::leader) return std::nullopt;
    if (valueOf(seen.majority, 0) != commit.index ||
        outcomeOf(Rule::majorityCommits, seen.majority) != RuleOutcome::passed)
        return Fault{node.id, Rule::majorityCommits, event.atNs,
                     "entry " + std::to_string(commit.index) + " was committed without a majority"};
    if (valueOf(seen.ownTerm, 0) != commit.index ||
        outcomeOf(Rule::commitOwnTermOnly, seen.ownTerm) != RuleOutcome::passed)
        return Fault{
            node.id, Rule::commitOwnTermOnly, event.atNs,
            "entry " + std::to_string(commit.index) + " from an earlier term was committed by counting replicas"};
    return std::nullopt;
}

void RuleCheck::followSnapshot(const Event& event, Seen& seen) {
    if (const auto* fired = std::get_if<RuleFired>(&event.kind)) {
        if (fired->rule == Rule::snapshotIfNewer && outcomeOf(fired->rule, fired->values) == RuleOutcome::passed)
            seen.installing = valueOf(fired->values, 0);
    } else if (const auto* progress = std::get_if<SnapshotProgress>(&event.kind)) {
        if (progress->phase == SnapshotPhase::installed) seen.installing = 0;
    } else if (const auto* advanced = std::get_if<CommitAdvanced>(&event.kind)) {
        // The log had the snapshot's last entry already.
        if (advanced->index == seen.installing) seen.installing = 0;
    }
}

std::optional<RuleCheck::Fault> RuleCheck::add(const Event& event, const ClusterState& before) {
    Seen& seen = m_seen[event.node];
    if (std::holds_alternative<Shared<FullState>>(event.kind)) {
        seen = {};
        seen.complete = true;
        return std::nullopt;
    }
    if (std::holds_alternative<Lost>(event.kind) || std::holds_alternative<StreamEnded>(event.kind))
        seen.complete = false;
    const NodeState* node = before.node(event.node);
    if (!seen.complete || !node) return std::nullopt;
    followSnapshot(event, seen);
    if (const auto* received = std::get_if<MessageReceived>(&event.kind)) {
        if (seen.received.size() >= kMessagesKept) seen.received.pop_front();
        seen.received.push_back(received->message);
    } else if (const auto* truncated = std::get_if<LogTruncated>(&event.kind)) {
        seen.truncated = *truncated;
    } else if (const auto* fired = std::get_if<RuleFired>(&event.kind)) {
        return compare(*fired, event, *node, seen);
    } else if (const auto* cast = std::get_if<VoteCast>(&event.kind)) {
        const auto fault = vote(*cast, event, *node, seen);
        seen.answered.clear();  // the same message may come twice
        return fault;
    } else if (const auto* advanced = std::get_if<CommitAdvanced>(&event.kind)) {
        return commit(*advanced, event, *node, seen);
    }
    return std::nullopt;
}

}  // namespace raftarium::observe
