// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/rules/rule_prediction.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/link_faults.h"
#include "cluster/observe/rules/rule_book.h"

#include <algorithm>
#include <functional>

namespace raftarium::observe {
namespace rule_prediction {
namespace {

using Rules = std::vector<RuleFired>;

// As in the core, the term is 0 where the log has no entry.
constexpr std::size_t kMaxEventsVisited = 20'000;

bool isFromLeader(const Message& message) {
    using enum MessageKind;
    return message.kind == append || message.kind == heartbeat || message.kind == snapshot;
}

// Time out now waits out the lease of each running node whose leader is down or cut off. It must be the latest action
// that changed a fault, or the fault may have come after it.
bool hasWaitedOutLeader(const History& history, const ClusterState& state, const NodeState& node, TimeNs heardNs,
                        TimeNs nowNs) {
    const NodeState* const leader = state.node(node.leader);
    if (leader == nullptr || (leader->process != ProcessState::stopped && !faultsOf(state, leader->id, node.id).cut))
        return false;
    bool found = false;
    history.visitBack(nowNs, kindSet<ActionTaken>(), kMaxEventsVisited, [&](const Event& event) {
        const auto& action = std::get<ActionTaken>(event.kind);
        found = event.atNs >= heardNs && isAction(action, ActionKind::timeOut) && action.outcome == ActionOutcome::done;
        return isAction(action, ActionKind::resolveHeld);
    });
    return found;
}

// The election timer cannot tell this, because Time out now lets time pass while it holds all timers.
std::optional<std::uint64_t> ticksSinceLeader(const History& history, const ClusterState& state, const NodeState& node,
                                              TimeNs nowNs) {
    if (node.leader == 0 || node.leader == node.id) return 0;
    if (node.deadline.deadlineNs < 0 || node.pace.tickNs <= 0) return std::nullopt;  // the timer is held
    const TimeNs lease = node.pace.electionTicks;
    std::optional<TimeNs> heardNs;  // the last message from the leader, or else an event before its lease
    bool isIrregular = false;       // since then, the node was frozen, or its ticks may have had another length
    const KindSet kinds = kindSet<MessageReceived, ProcessChanged, PaceChanged>();
    history.visitBack(nowNs, kinds, kMaxEventsVisited, [&](const Event& event) {
        if ((nowNs - event.atNs) / node.pace.tickNs <= lease) {
            if (event.node != node.id) return true;
            const auto* const received = std::get_if<MessageReceived>(&event.kind);
            isIrregular = isIrregular || received == nullptr;
            if (received == nullptr || !isFromLeader(received->message) || received->message.term != node.term)
                return true;
        }
        heardNs = event.atNs;
        return false;
    });
    if (!heardNs) return std::nullopt;
    const TimeNs age = (nowNs - *heardNs) / node.pace.tickNs;
    // Near the end of the lease, the result depends on the exact time of the node's ticks.
    if (!isIrregular && (age < lease - 1 || age > lease)) return age;
    const bool hasWaited = age >= lease - 1 && hasWaitedOutLeader(history, state, node, *heardNs, nowNs);
    return hasWaited ? std::optional<std::uint64_t>(lease) : std::nullopt;
}

// Raft has accepted a snapshot, but the node reports its new log only once the store is installed.
bool isInstallingSnapshot(const NodeState& node) {
    const auto last = node.rules.find(Rule::snapshotIfNewer);
    return last != node.rules.end() && outcomeOf(last->first, last->second.values) == RuleOutcome::passed &&
           !last->second.values.empty() && last->second.values.front() > node.log.commitIndex;
}

// If the whole log is trimmed, its last term is the snapshot's.
std::optional<std::uint64_t> lastTermOf(const History& history, const NodeState& node, TimeNs nowNs) {
    std::optional<std::uint64_t> term = node.log.termAt(node.log.lastIndex);
    if (term) return term;
    history.visitBack(nowNs, kindSet<SnapshotProgress>(), kMaxEventsVisited, [&](const Event& event) {
        const auto& snapshot = std::get<SnapshotProgress>(event.kind);
        if (event.node == node.id && snapshot.index == node.log.lastIndex && snapshot.term != 0) term = snapshot.term;
        return !term;
    });
    return term;
}

Rules onVoteRequest(const History& history, const ClusterState& state, const NodeState& node, const Message& request,
                    TimeNs nowNs) {
    Rules rules;
    const auto passes = [&rules](Rule rule, std::vector<std::uint64_t> values) {
        rules.push_back({rule, std::move(values)});
        return outcomeOf(rule, rules.back().values) == RuleOutcome::passed;
    };
    if (request.term > node.term && !request.transfer && node.pace.checkQuorum) {
        const auto ticks = ticksSinceLeader(history, state, node, nowNs);
        if (!ticks ||
            !passes(Rule::leaderLease, {request.term, request.from, node.leader, *ticks, node.pace.electionTicks}))
            return rules;
    }
    const bool entersTerm = request.term > node.term && !request.preVote;
    if (!passes(Rule::oneVotePerTerm,
                {request.term, entersTerm ? 0 : node.votedFor, request.from, entersTerm ? 0 : node.leader,
                 entersTerm ? request.term : node.term, request.preVote ? 1U : 0U}))
        return rules;
    if (const auto lastTerm = lastTermOf(history, node, nowNs))
        passes(Rule::logUpToDate, {request.logTerm, request.index, *lastTerm, node.log.lastIndex, request.from});
    return rules;
}

// The tally lists the candidate's own vote even before it is on disk, so the numbers come from the last count.
Rules onVote(const NodeState& node, const Message& vote) {
    const auto last = node.rules.find(Rule::majorityElects), began = node.rules.find(Rule::preVoteFirst);
    if (node.role != (vote.preVote ? Role::preCandidate : Role::candidate) || !node.tally || last == node.rules.end())
        return {};
    std::vector<std::uint64_t> values = last->second.values;
    const bool isOfThisCampaign = values.size() == 6 && values[0] == node.term + (vote.preVote ? 1 : 0) &&
                                  (values[5] == 1) == vote.preVote &&
                                  (began == node.rules.end() || began->second.atNs < last->second.atNs);
    if (!isOfThisCampaign || values[4] != node.configuration.voters.size()) return {};
    const auto hasSender = [&vote](const std::vector<NodeId>& ids) { return std::ranges::count(ids, vote.from) > 0; };
    if (hasSender(node.configuration.voters) && !hasSender(node.tally->granted) && !hasSender(node.tally->refused))
        ++values[vote.reject ? 2 : 1];
    return {{Rule::majorityElects, values}};
}

// Only the last entry's term is in the message's report. The sender's log has the others, unless it has changed since.
std::optional<std::uint64_t> termInAppend(const ClusterState& state, const Message& append, std::uint64_t index) {
    const std::uint64_t last = append.index + append.entryCount;
    if (index == last || append.logTerm == append.lastEntryTerm) return append.lastEntryTerm;
    const NodeState* const sender = state.node(append.from);
    if (sender == nullptr || sender->log.termAt(last) != append.lastEntryTerm) return std::nullopt;
    return sender->log.termAt(index);
}

Rules onAppend(const ClusterState& state, const LogView& log, const Message& append) {
    if (append.index < log.commitIndex) return {{Rule::committedStays, {append.index, log.commitIndex}}};
    // A snapshot may have replaced the last committed entry, which every later leader has too.
    const bool isReplaced = append.index == log.commitIndex && append.index < log.firstIndex;
    const auto ownTerm = isReplaced ? std::optional(append.logTerm) : log.termAt(append.index);
    if (!ownTerm) return {};
    Rules rules{{Rule::logMatching, {append.index, append.logTerm, *ownTerm, log.lastIndex, append.from}}};
    if (outcomeOf(Rule::logMatching, rules.front().values) != RuleOutcome::passed) return rules;
    const std::uint64_t last = append.index + append.entryCount;
    for (std::uint64_t index = append.index + 1; index <= std::min(last, log.lastIndex); ++index) {
        const auto own = log.termAt(index), sent = termInAppend(state, append, index);
        if (!own || !sent) return {};
        if (own == sent) continue;
        rules.push_back({Rule::conflictTruncated, {index, *own, *sent, log.lastIndex}});
        break;
    }
    if (std::min(append.commit, last) > log.commitIndex)
        rules.push_back({Rule::followLeadersCommit, {append.commit, last, log.commitIndex}});
    return rules;
}

// Returns the voters' match indexes once the acknowledgment is counted, the highest first.
std::vector<std::uint64_t> matchesAfter(const NodeState& leader, const Message& ack) {
    std::vector<std::uint64_t> matches;
    for (const NodeId voter : leader.configuration.voters) {
        const auto progress = std::ranges::find(leader.progress, voter, &Progress::peer);
        if (progress == leader.progress.end()) return {};
        matches.push_back(voter == ack.from ? ack.index : progress->match);
    }
    std::ranges::sort(matches, std::greater());
    return matches;
}

Rules onAcknowledgment(const NodeState& leader, const Progress& progress, const Message& ack) {
    const std::vector<std::uint64_t> matches = matchesAfter(leader, ack);
    if (ack.index <= progress.match || matches.empty() || !leader.configuration.votersOutgoing.empty()) return {};
    Rules rules{{Rule::answerMovesMatch, {ack.from, ack.index, progress.match}}};
    const std::uint64_t committed = leader.log.commitIndex, needed = matches.size() / 2 + 1;
    if (std::ranges::count(leader.configuration.voters, ack.from) == 0) {
        rules.push_back({Rule::learnerNotCounted, {ack.from, ack.index, committed}});
        return rules;
    }
    const bool reachesMajority = matches[needed - 1] > committed;
    const std::uint64_t index = reachesMajority ? matches[needed - 1] : ack.index;
    if (index <= committed) return rules;
    const auto count = std::ranges::count_if(matches, [index](std::uint64_t match) { return match >= index; });
    rules.push_back({Rule::majorityCommits, {index, static_cast<std::uint64_t>(count), needed}});
    if (!reachesMajority) return rules;
    const auto term = leader.log.termAt(index);
    if (!term) return {};
    rules.push_back({Rule::commitOwnTermOnly, {index, *term, leader.term}});
    return rules;
}

Rules onAppendResponse(const NodeState& leader, const Message& response) {
    const auto progress = std::ranges::find(leader.progress, response.from, &Progress::peer);
    if (leader.role != Role::leader || progress == leader.progress.end()) return {};
    if (!response.reject) return onAcknowledgment(leader, *progress, response);
    const bool isStale = progress->state == ProgressState::replicate ? response.index <= progress->match
                                                                     : response.index + 1 != progress->next;
    if (isStale) return {{Rule::staleAnswerIgnored, {response.from, response.term, leader.term}}};
    return {{Rule::refusalMovesNext, {response.from, response.index, progress->next}}};
}

}  // namespace
}  // namespace rule_prediction

std::vector<RuleFired> predictRules(const History& history, const ClusterState& state, const NodeState& receiver,
                                    const Message& message, TimeNs nowNs) {
    using namespace rule_prediction;
    if (message.term != 0 && message.term < receiver.term)
        return {{Rule::oldTermIgnored, {message.from, message.term, receiver.term}}};
    const bool isNewer = message.term > receiver.term;
    switch (message.kind) {
        case MessageKind::voteRequest:
        case MessageKind::preVoteRequest:
            return onVoteRequest(history, state, receiver, message, nowNs);
        case MessageKind::voteGranted:
        case MessageKind::voteRefused:
            // A granted pre-vote carries the term that its receiver hopes to lead.
            return isNewer && (!message.preVote || message.reject) ? Rules() : onVote(receiver, message);
        case MessageKind::append:
            return isInstallingSnapshot(receiver) ? Rules() : onAppend(state, receiver.log, message);
        case MessageKind::snapshot:  // older recordings lack its index
            if (message.index == 0 || isInstallingSnapshot(receiver)) return {};
            return {{Rule::snapshotIfNewer, {message.index, message.logTerm, receiver.log.commitIndex, message.from}}};
        case MessageKind::heartbeat:
            if (message.commit <= receiver.log.commitIndex) return {};
            return {{Rule::followLeadersCommit, {message.commit, receiver.log.lastIndex, receiver.log.commitIndex}}};
        case MessageKind::appendAck:
        case MessageKind::appendReject:
            return isNewer ? Rules() : onAppendResponse(receiver, message);
        default:
            return {};
    }
}

}  // namespace raftarium::observe
