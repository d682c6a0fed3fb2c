// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file follows membership changes and leadership transfers.

#include "cluster/observe/action_names.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/leadership.h"
#include "cluster/observe/waits/waits.h"

#include <algorithm>

namespace raftarium::observe {

namespace change_wait {
namespace {

constexpr TimeNs kMaxWaitNs = 60'000'000'000;  // without any progress; the supervisor gives up sooner

const ActionTaken& actionOf(const Event& event) { return std::get<ActionTaken>(event.kind); }

std::uint64_t matchOf(const NodeState& leader, NodeId peer) {
    const auto progress = std::ranges::find(leader.progress, peer, &Progress::peer);
    return progress == leader.progress.end() ? 0 : progress->match;
}

// The configuration also changes when the cluster starts in term 1, and when a member publishes its name.
bool mayBeRequested(const ClusterState& state, std::uint64_t index) {
    for (const auto& [id, node] : state.nodes)
        if (const LogEntry* const entry = node.log.find(index); entry != nullptr && index <= node.log.commitIndex)
            return isMemberChange(entry->operation->kind) && entry->term > 1;
    return true;
}

base::Text requestText(const ClusterState& state, const Event& request) {
    const RecordedAction action = decodeAction(actionOf(request));
    if (action.kind == ActionKind::addNode)
        return {
            action.addsLearner ? RAFTARIUM_TEXT("Caption", "add a learner") : RAFTARIUM_TEXT("Caption", "add a voter"),
            {}};
    return {action.kind == ActionKind::promoteNode  ? RAFTARIUM_TEXT("Caption", "promote {0}")
            : action.kind == ActionKind::removeNode ? RAFTARIUM_TEXT("Caption", "remove {0}")
                                                    : RAFTARIUM_TEXT("Caption", "wipe {0}"),
            {state.nameOf(request.node)}};
}

const NodeState* exitingNode(const ClusterState& state) {
    for (const auto& [id, node] : state.nodes)
        if (node.left && captions::isRunning(&node)) return &node;
    return nullptr;
}

// A transfer goes on after the old leader has stepped down, until the target's election has ended.
void addTransfer(const Frame& frame, const NodeState& from, Changes& changes) {
    const auto started = from.rules.find(Rule::transferStarted), aborted = from.rules.find(Rule::transferAborted);
    if (started == from.rules.end() || started->second.values.empty() ||
        frame.nowNs - started->second.atNs > kMaxWaitNs)
        return;
    const NodeId target = started->second.values.front();
    const std::string name = frame.state.nameOf(target);
    const base::Text request{RAFTARIUM_TEXT("Caption", "transfer to {0}"), {name}};
    const auto end = [&](TimeNs atNs, bool succeeded) {
        if (changes.lastEnded && changes.lastEnded->atNs >= atNs) return;
        changes.lastEnded = {request, atNs, succeeded ? "" : "the target did not take over", true};
        if (!succeeded)
            changes.lastEnded->note = {RAFTARIUM_TEXT("Ring", "the target did not take over"), {}};
        else if (captions::isRunning(&from) && from.term < frame.state.node(target)->term)
            changes.lastEnded->note = {RAFTARIUM_TEXT("Ring", "{0} does not know yet"), {from.name}};
    };
    bool campaigns = false;
    TimeNs endNs =
        aborted != from.rules.end() && aborted->second.atNs > started->second.atNs ? aborted->second.atNs : 0;
    for (const Event& event : frame.eventsSince(started->second.atNs, kindSet<RoleChanged, ProcessChanged>())) {
        const auto* const change = std::get_if<RoleChanged>(&event.kind);
        if (event.node == target && campaigns)
            return end(event.atNs, change != nullptr && change->role == Role::leader);
        if (event.node == target && change != nullptr && change->cause == RoleCause::transfer) campaigns = true;
        if (event.node == from.id && endNs == 0) endNs = event.atNs;
    }
    // The old leader may stop while its TimeoutNow is still in flight.
    const NodeState* const receiver = frame.state.node(target);
    const auto mayArrive = [&](const Flight& flight) {
        return flight.message.kind == MessageKind::timeoutNow && flight.message.to == target && flight.heldNs == 0 &&
               flight.endNs > frame.nowNs && receiver != nullptr && flight.message.term >= receiver->term;
    };
    if (!campaigns && (from.process == ProcessState::stopped || transfereeOf(from) == 0)) {
        campaigns = std::ranges::any_of(frame.history.flights(frame.nowNs, frame.nowNs), mayArrive);
        if (!campaigns) return end(endNs, false);
    }
    const bool lags = !campaigns && matchOf(from, target) < from.log.lastIndex;
    changes.pending.push_back(
        {request,
         {{},
          {lags ? RAFTARIUM_TEXT("Caption", "for {0}'s ack of #{1}") : RAFTARIUM_TEXT("Caption", "for {0}'s election"),
           {name, from.log.lastIndex}}},
         true});
}

// The supervisor makes one change at a time, in the order of the requests. A wipe is a removal and an addition.
std::vector<Event> unfinishedRequests(const Frame& frame, std::optional<EndedChange>& lastEnded) {
    std::vector<Event> queue;
    std::uint64_t newestIndex = 0;
    TimeNs progressNs = 0;
    for (const Event& event : frame.eventsSince(0, kindSet<ActionTaken, ConfigurationChanged, ProcessChanged>())) {
        if (const auto* const change = std::get_if<ConfigurationChanged>(&event.kind)) {
            if (change->index <= newestIndex) continue;
            newestIndex = change->index;
            if (!mayBeRequested(frame.state, newestIndex)) continue;
            if (queue.size() == 1 || (queue.size() > 1 && queue[0] != queue[1])) {
                lastEnded = {requestText(frame.state, queue.front()), event.atNs, {}};
                if (isAction(actionOf(queue.front()), ActionKind::removeNode)) lastEnded->removed = queue.front().node;
            }
            if (!queue.empty()) queue.erase(queue.begin());
        } else if (const auto* const process = std::get_if<ProcessChanged>(&event.kind)) {
            if (process->state == ProcessState::stopped && lastEnded && lastEnded->removed == event.node)
                lastEnded->atNs = event.atNs;
            continue;
        } else if (const ActionTaken& action = actionOf(event); !changesMembers(action)) {
            continue;
        } else if (action.outcome == ActionOutcome::failed) {
            lastEnded = {requestText(frame.state, event), event.atNs, action.error};
            if (!withdrawsAction(action)) continue;
            if (!queue.empty())
                std::erase_if(queue, [atNs = queue.front().atNs](const Event& one) { return one.atNs == atNs; });
        } else {
            const ActionKind kind = actionKindOf(action);
            if (action.outcome != ActionOutcome::done || (event.node == 0 && kind != ActionKind::addNode)) continue;
            queue.insert(queue.end(), kind == ActionKind::wipeNode ? 2 : 1, event);
        }
        progressNs = event.atNs;
    }
    queue.erase(std::unique(queue.begin(), queue.end()), queue.end());
    // Unless the cluster is rewindable, a request is recorded only after it has ended.
    const auto hasEnded = [&](const Event& request) {
        if (frame.nowNs - progressNs > kMaxWaitNs) return true;
        const ActionKind kind = actionKindOf(actionOf(request));
        if (kind == ActionKind::promoteNode)
            return std::ranges::count(frame.state.configuration.learners, request.node) == 0;
        if (kind == ActionKind::removeNode) return !frame.state.isMember(request.node);
        const std::string name = frame.state.nameOf(request.node);
        return kind == ActionKind::wipeNode && std::ranges::any_of(frame.state.nodes, [&](const auto& other) {
                   return other.first != request.node && !other.second.left && other.second.name == name;
               });
    };
    queue.erase(queue.begin(), std::ranges::find_if_not(queue, hasEnded));
    return queue;
}

std::optional<base::Text> uncommittedChange(const NodeState& leader) {
    if (const LogEntry* const entry =
            captions::findEntry(leader.log, leader.log.appliedIndex, leader.log.lastIndex, captions::isMemberEntry))
        return base::Text{RAFTARIUM_TEXT("Caption", "for #{0} to commit"), {entry->index}};
    return std::nullopt;
}

base::Text firstRequestsReason(const Frame& frame, const NodeState* leader, const Event& request) {
    const ClusterState& state = frame.state;
    if (leader == nullptr) return {RAFTARIUM_TEXT("Caption", "for a leader"), {}};
    if (auto reason = uncommittedChange(*leader)) return *reason;
    if (const NodeState* const exiting = exitingNode(state))
        return {RAFTARIUM_TEXT("Caption", "for {0} to exit"), {exiting->name}};
    if (leader->log.termAt(leader->log.commitIndex).value_or(leader->term) != leader->term)
        return {RAFTARIUM_TEXT("Caption", "for {0}'s first commit"), {leader->name}};
    if (isAction(actionOf(request), ActionKind::promoteNode))
        return {RAFTARIUM_TEXT("Caption", "for the next attempt"), {}};
    if (request.node == leader->id) return {RAFTARIUM_TEXT("Caption", "forwarded to {0}"), {leader->name}};
    const std::size_t voters = state.configuration.voters.size();
    constexpr TimeNs kRecentNs = 6'000'000'000;
    if (countVotersUp(state) == voters && frame.eventsSince(frame.nowNs - kRecentNs, kindSet<ProcessChanged>()).empty())
        return {RAFTARIUM_TEXT("Caption", "for the next attempt"), {}};
    const std::size_t needed = !state.isMember(request.node) ? (voters + 1) / 2 + 1 : (voters - 1) / 2 + 2;
    return {RAFTARIUM_TEXT("Caption", "for {0} voters to be up for 5 s"), {std::min(needed, voters)}};
}

}  // namespace
}  // namespace change_wait

NodeId transfereeOf(const NodeState& leader) {
    const auto started = leader.rules.find(Rule::transferStarted);
    if (leader.role != Role::leader || started == leader.rules.end() || started->second.values.empty()) return 0;
    for (const Rule end : {Rule::transferAborted, Rule::majorityElects})
        if (const auto fired = leader.rules.find(end);
            fired != leader.rules.end() && fired->second.atNs > started->second.atNs)
            return 0;
    return started->second.values.front();
}

Changes changesAt(const Frame& frame) {
    using namespace change_wait;
    const NodeState* leader = frame.state.node(leadershipOf(frame.state).leader);
    if (!captions::isLeader(leader)) leader = nullptr;
    Changes all;
    auto& [changes, lastEnded] = all;
    for (const Event& event : unfinishedRequests(frame, lastEnded)) {
        const base::Text request = requestText(frame.state, event);
        if (changes.empty())
            changes.push_back({request, {{}, firstRequestsReason(frame, leader, event)}});
        else
            changes.push_back({request,
                               {{RAFTARIUM_TEXT("Caption",
                                                "The request to {0} waits for the earlier one. With one change at a "
                                                "time, any old and new majority overlap"),
                                 {request}},
                                {RAFTARIUM_TEXT("Caption", "one change at a time"), {}},
                                event.atNs}});
    }
    if (const NodeState* const exiting = exitingNode(frame.state); exiting != nullptr && lastEnded &&
                                                                   lastEnded->removed == exiting->id &&
                                                                   frame.nowNs - lastEnded->atNs <= kMaxWaitNs) {
        changes.insert(changes.begin(),
                       {lastEnded->request, {{}, {RAFTARIUM_TEXT("Caption", "for {0} to exit"), {exiting->name}}}});
        lastEnded.reset();
    }
    // Another program, such as etcdctl, may have requested a change before the pause.
    const bool isReported = std::ranges::any_of(frame.state.calls, [](const auto& call) {
        return call.second.answeredNs == 0 && isMemberChange(call.second.operation->kind);
    });
    if (const auto reason = changes.empty() && !isReported && leader != nullptr && leader->has(Facet::rules)
                                ? uncommittedChange(*leader)
                                : std::nullopt)
        changes.push_back({{RAFTARIUM_TEXT("Caption", "change the members"), {}}, {{}, *reason}});
    for (const auto& [id, node] : frame.state.nodes) addTransfer(frame, node, all);
    return all;
}

std::optional<base::Text> whyRefused(const ClusterState& state, OperationKind change, NodeId node) {
    if (change == OperationKind::promoteMember) {
        const NodeState* const leader = state.node(leadershipOf(state).leader);
        if (leader == nullptr || !captions::isLeader(leader) || !leader->has(Facet::progress)) return std::nullopt;
        const std::uint64_t match = change_wait::matchOf(*leader, node),
                            own = change_wait::matchOf(*leader, leader->id);
        if (10 * match >= 9 * own) return std::nullopt;
        return base::Text{RAFTARIUM_TEXT("Caption",
                                         "{0} is not promoted, because it has acknowledged {1} of the leader's {2} "
                                         "entries, and needs 90%. As a voter, it could hold up commits"),
                          {state.nameOf(node), match, own}};
    }
    const std::vector<NodeId>& voters = state.configuration.voters;
    const std::size_t up = countVotersUp(state);
    if (voters.size() < 2) return std::nullopt;
    if (change == OperationKind::removeMember) {
        const std::size_t quorum = (voters.size() - 1) / 2 + 1;
        const bool isUp = state.node(node) != nullptr && state.node(node)->process != ProcessState::stopped;
        if (std::ranges::count(voters, node) == 0 || !isUp || up > quorum) return std::nullopt;
        return base::Text{RAFTARIUM_TEXT("Caption",
                                         "{0} is not removed, because only {1} of the remaining {2} voters would be "
                                         "running, and the quorum would be {3}"),
                          {state.nameOf(node), up - 1, voters.size() - 1, quorum}};
    }
    const std::size_t quorum = (voters.size() + 1) / 2 + 1;
    if (up >= quorum) return std::nullopt;
    const base::Text reason{
        RAFTARIUM_TEXT("Caption",
                       "No member is added, because {1} voters would need a quorum of {2}, with only {0} running"),
        {up, voters.size() + 1, quorum}};
    const base::Text note{
        change == OperationKind::addLearner ? RAFTARIUM_TEXT("Caption", "This check treats a learner as a future voter")
        : up > voters.size() / 2            ? RAFTARIUM_TEXT("Caption", "Restart or remove a stopped voter first")
                                            : RAFTARIUM_TEXT("Caption", "Restart the stopped voters first"),
        {}};
    return base::Text{captions::kTwoSentences, {reason, note}};
}

}  // namespace raftarium::observe
