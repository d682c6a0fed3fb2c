// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/caption_finder.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/state_caption.h"
#include "cluster/observe/caption/user_inputs.h"
#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/feed/feed_writer.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/observe/store_comparison.h"
#include "cluster/observe/store_findings.h"

#include <algorithm>
#include <set>
#include <utility>

namespace raftarium::observe {
namespace caption_finder {
namespace {

using namespace captions;

// The first election must not replace this news, so it stays until someone acts.
MaybeCaption reopening(const History& history, TimeNs nowNs) {
    MaybeCaption found;
    history.visitBack(nowNs, kindSet<ActionTaken, Shared<ClientStatus>>(), kMaxEventsVisited, [&](const Event& event) {
        const auto* const action = std::get_if<ActionTaken>(&event.kind);
        if (action == nullptr || nowNs - event.atNs > CaptionFinder::kMaxAgeNs) return false;
        if (isAction(*action, ActionKind::reopened))
            found = CaptionFact{CaptionKind::other, {{templateOf(Say::reopened), {}}}, event.atNs};
        return hashGapIn(*action).has_value();
    });
    return found;
}

// Returns whether `fact`, which describes `event`, replaces the fact of a later event.
bool outranks(const Event& event, const CaptionFact& fact, const CaptionFact& later) {
    const bool isSameMoment = later.atNs - event.atNs <= kBurstNs;
    if (fact.kind <= later.kind) return false;
    if (later.kind <= CaptionKind::aftermath)
        return isSameMoment ||
               (fact.kind >= CaptionKind::progress && !std::holds_alternative<CommitAdvanced>(event.kind));
    // A duplicate has the same effects as a single delivery, so its echo comes before theirs.
    if (fact.kind == CaptionKind::echo)
        return std::holds_alternative<ActionTaken>(event.kind) && later.atNs - event.atNs <= kMomentNs;
    return isSameMoment && fact.kind < CaptionKind::other;
}

// Data that differs matters more than who leads, so it comes first.
CaptionFact stateWithFindings(const History& history, const ClusterState& state, TimeNs nowNs) {
    const auto findings = StoreFindings::at(StoreFindings::eventsIn(history, nowNs, kMaxEventsVisited), nowNs, state);
    if (findings.differences().empty()) return {CaptionKind::state, {stateCaption(state)}};
    return {CaptionKind::state, {comparisonSummary(findings.differences().back(), state), stateCaption(state)}};
}

// A broken connection is often noticed just before the node's exit, which is its cause and must be shown first.
bool mayPrecedeExit(const ClusterState& state, const Event& event, TimeNs nowNs) {
    if (nowNs - event.atNs >= FeedWriter::kHoldNs) return false;
    if (std::holds_alternative<StreamEnded>(event.kind)) return true;
    const auto* const client = std::get_if<Shared<ClientStatus>>(&event.kind);
    return client != nullptr && (*client)->phase == ClientPhase::disconnected &&
           captions::isRunning(state.node((*client)->node));
}

// Says why the cluster stays as it is.
std::optional<base::Text> reasonForRest(const ClusterState& state, TimeNs nowNs) {
    if (!areFaultsKnown(state)) return std::nullopt;
    for (const auto& [id, node] : state.nodes)
        if (isRunning(&node) && node.deadline.deadlineNs < 0)
            return base::Text{RAFTARIUM_TEXT("Caption", "The election timers are held, so no node times out."), {}};
    const bool isLeaderless =
        std::ranges::none_of(state.nodes, [](const auto& node) { return isLeader(&node.second); });
    for (const auto& [id, node] : state.nodes)
        if (const std::size_t voters = node.configuration.voters.size();
            isRunning(&node) && !node.left && (node.role == Role::preCandidate || node.role == Role::candidate) &&
            node.configuration.voters != state.configuration.voters && isLeaderless)
            return base::Text{RAFTARIUM_TEXT("Caption",
                                             "{0} has missed the commit of a membership change, so it still needs {1} "
                                             "of the {2} old voters, or a forced new cluster."),
                              {node.name, voters / 2 + 1, voters}};
    for (const auto& [id, node] : state.nodes)
        if (isRunning(&node) && !node.leases.empty() && isLeaderless)
            return base::Text{
                RAFTARIUM_TEXT("Caption", "No lease expires without a leader, because revoking it takes a log entry."),
                {}};
    std::set<TimeNs> deadlines;
    if (const NodeState* const leader = state.node(state.leader); isRunning(leader))
        for (const auto& [id, lease] : leader->leases)
            if (lease.deadlineNs > nowNs) deadlines.insert(lease.deadlineNs);
    if (!deadlines.empty())
        return base::Text{RAFTARIUM_TEXT("Caption", "A lease expires in {0} s unless it is renewed."),
                          {(*deadlines.begin() - nowNs - 1) / 1'000'000'000 + 1}};
    for (const ClientStatus& client : state.clients)
        if (const NodeState* const node = state.node(client.node);
            node != nullptr && client.verb == ClientVerb::watch && client.phase == ClientPhase::answered &&
            (node->process == ProcessState::paused || node->leader == 0))
            return base::Text{
                RAFTARIUM_TEXT(
                    "Caption",
                    "{0}'s watch gets neither events nor an error, because its connection to {1} stays open."),
                {client.name, node->name}};
    for (const auto& [id, node] : state.nodes)
        if (state.isMember(id) && !isRunning(&node))
            return base::Text{
                RAFTARIUM_TEXT(
                    "Caption",
                    "{0} stays a member until it is removed, because a crash looks the same as a slow network."),
                {node.name}};
    for (const auto& [id, node] : state.nodes)
        if (isRunning(&node) && node.role == Role::preCandidate)
            return base::Text{RAFTARIUM_TEXT("Caption", "{0} keeps repeating its pre-vote, which changes no term."),
                              {node.name}};
    if (!state.configuration.learners.empty())
        return base::Text{
            RAFTARIUM_TEXT("Caption", "{0} stays a learner, because etcd never promotes a learner by itself."),
            {state.nameOf(state.configuration.learners.front())}};
    if (state.configuration.voters.size() < 2 || !canCommit(state, state.leader)) return std::nullopt;
    return base::Text{
        RAFTARIUM_TEXT("Caption",
                       "A term has no time limit, because each heartbeat resets its receiver's election timer."),
        {}};
}

// With Shift, a Step also stops for the messages that change nothing.
std::optional<base::Text> lastMessageText(const Frame& frame, TimeNs fromNs) {
    std::optional<base::Text> text;
    for (const Event& event :
         frame.eventsSince(std::max(fromNs, frame.nowNs - kMomentNs), kindSet<MessageSent, MessageReceived>())) {
        const auto* const received = std::get_if<MessageReceived>(&event.kind);
        if (received == nullptr && text) continue;
        const Message& message = received != nullptr ? received->message : std::get<MessageSent>(event.kind).message;
        const std::string from = frame.state.nameOf(message.from), to = frame.state.nameOf(message.to);
        text = received != nullptr
                   ? base::Text{RAFTARIUM_TEXT("Caption", "{0} receives {1}'s {2}"), {to, from, nameOf(message)}}
                   : base::Text{RAFTARIUM_TEXT("Caption", "{0} sends its {2} to {1}"), {from, to, nameOf(message)}};
    }
    return text;
}

}  // namespace
}  // namespace caption_finder

captions::CaptionFact CaptionFinder::newest(const History& history, const ClusterState& state, TimeNs nowNs) {
    using namespace caption_finder;
    const auto step = stepAt(history, nowNs);
    const bool stepping = step.has_value();
    const TimeNs oldestNs = std::min(nowNs - kMaxAgeNs, step ? step->fromNs : nowNs);
    if (const auto reopened = stepping ? std::nullopt : reopening(history, nowNs)) return *reopened;
    const Frame frame{history, state, nowNs};
    const bool busy = isBusy(frame);
    const std::vector<Wait> waits = busy ? std::vector<Wait>() : waitsOf(frame);
    const KindSet kinds = kRareKinds | kindSet<ClockChanged>() | (busy ? 0 : kTrafficKinds);
    MaybeCaption found;
    history.visitBack(nowNs, kinds, kMaxEventsVisited, [&](const Event& event) {
        if (event.atNs < oldestNs) return false;
        if (found && found->kind > CaptionKind::aftermath && found->atNs - event.atNs > kBurstNs) return false;
        // Each Step and each input ends the competition of the captions before it.
        if (std::holds_alternative<ClockChanged>(event.kind)) return !(found && isStopMark(event));
        if (isRoutineMessage(event) || mayPrecedeExit(state, event, nowNs)) return true;
        MaybeCaption next = describeEvent({frame, event, busy, stepping, &m_feedLines}, waits);
        const bool isCommit = next && next->kind == CaptionKind::commit;
        if (next && (!found || outranks(event, *next, *found))) found = std::move(next);
        const bool isSettled =
            found && (found->kind >= CaptionKind::commit || isCommit || isInput(event) ||
                      (isOtherProgramsInput(state, event) && (stepping || isPausedAt(history, event.atNs))));
        return !isSettled && !isClusterReset(event);
    });
    if (!found) return stateWithFindings(history, state, nowNs);
    return step && found->atNs >= step->fromNs ? describeStep(frame, step->fromNs, *found, waits, m_feedLines) : *found;
}

const std::vector<base::Text>& CaptionFinder::sentencesBeforeStep(const History& history, TimeNs fromNs) {
    const std::pair start(fromNs, history.positionAt(fromNs));
    if (std::exchange(m_stepStart, start) != start)
        m_sentencesBeforeStep = newest(history, history.stateBefore(start.second), fromNs).sentences;
    return m_sentencesBeforeStep;
}

FrameCaption CaptionFinder::at(const History& history, const ClusterState& state, TimeNs nowNs) {
    using namespace caption_finder;
    constexpr TimeNs kSecondNs = 1'000'000'000;
    const auto step = stepAt(history, nowNs);
    const CaptionFact fact = newest(history, state, nowNs);
    if (!step || !step->hasHalted ||
        (fact.atNs >= step->fromNs &&
         (step->isDelivery || std::ranges::search(sentencesBeforeStep(history, step->fromNs), fact.sentences).empty())))
        return {render(fact), fact.atNs, fact.entryIndex, fact.event};
    if (nowNs - step->fromNs < 2 * kSecondNs)
        return {lastMessageText({history, state, nowNs}, step->fromNs).value_or(render(fact))};
    base::Text rest = render(stateWithFindings(history, state, nowNs));
    if (const auto reason = reasonForRest(state, nowNs))
        rest = {RAFTARIUM_TEXT("StateCaption", "{0} {1}"), {rest, *reason}};
    return {{RAFTARIUM_TEXT("Caption", "Nothing new happens from {0} to {1}. {2}"),
             {clockText(history, step->fromNs), clockText(history, nowNs), rest}}};
}

}  // namespace raftarium::observe
