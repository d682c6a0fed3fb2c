// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/auto_speed.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/parts.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/store_comparison.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace raftarium::observe {
namespace auto_speed {

constexpr TimeNs kHopNs = telemetry::kClassroomLinkDelayMs * base::kMillisecond;
// This bridges the time between one message's arrival and the report of the next message.
constexpr TimeNs kGapNs = 40 * base::kMillisecond;
// The effect of a heal or a start begins with the next heartbeat and its response.
constexpr TimeNs kFirstEffectNs = 2500 * base::kMillisecond;
// A node times out within two election timeouts of the last heartbeat, which may still be in flight.
constexpr TimeNs kElectionStartsNs = 7 * base::kSecond;
constexpr TimeNs kLongestNs = 30 * base::kSecond;

struct Traffic {
    bool votes = false, reads = false, other = false;
};

Traffic trafficAt(const History& history, TimeNs nowNs) {
    using enum MessageKind;
    Traffic traffic;
    for (const Flight& flight : history.flights(nowNs - kHopNs - kGapNs, nowNs)) {
        // A lost message has no arrival, but it is drawn for as long as the others.
        if (flight.held || std::max(flight.sentNs + kHopNs, flight.endNs) + kGapNs < nowNs) continue;
        const MessageKind kind = flight.message.kind;
        if (kind == voteRequest || kind == preVoteRequest || kind == voteGranted || kind == voteRefused)
            traffic.votes = true;
        else if (flight.message.confirmsRead || kind == readIndex || kind == readIndexAnswer)
            traffic.reads = true;
        else if (kind != heartbeat && kind != heartbeatAck)
            traffic.other = true;
    }
    return traffic;
}

bool isClientWaiting(const ClusterState& state, bool reading) {
    return std::ranges::any_of(state.clients, [reading](const ClientStatus& client) {
        return client.phase == ClientPhase::waiting && (client.verb == ClientVerb::read) == reading;
    });
}

std::optional<AutoSpeed::Cause> causeOf(const Event& event, const ClusterState& state) {
    if (const auto* action = std::get_if<ActionTaken>(&event.kind))  // those before the first election are only setup
        return state.term > 1 && !hashGapIn(*action) ? std::optional(AutoSpeed::Cause::change) : std::nullopt;
    if (const auto* client = std::get_if<Shared<ClientStatus>>(&event.kind))
        return (*client)->changedNs == (*client)->sentNs ? std::optional(AutoSpeed::Cause::request) : std::nullopt;
    const auto& change = std::get<LeaseChanged>(event.kind);
    const bool endsLock =
        change.kind == LeaseChange::expired && std::ranges::any_of(state.clients, [&](const auto& client) {
            return client.actsAsLockHolder() && client.operation.lease == change.lease.id;
        });
    return endsLock ? std::optional(AutoSpeed::Cause::change) : std::nullopt;
}

// The commit of a write is announced and acknowledged for two more hops after its response.
bool isOtherProgramWriting(const ClusterState& state, TimeNs nowNs) {
    return std::ranges::any_of(state.calls, [nowNs](const auto& entry) {
        const ClientCall& call = entry.second;
        // The leader itself proposes to revoke a lease that has expired.
        return !call.named && call.operation->kind != OperationKind::leaseRevoke &&
               (call.answeredNs == 0 || nowNs < call.answeredNs + 3 * kHopNs);
    });
}

}  // namespace auto_speed

void AutoSpeed::noteAction(Cause cause, TimeNs nowNs) {
    using namespace auto_speed;
    m_actionNs = nowNs;
    m_messagesUntilNs = nowNs + (cause == Cause::request ? kHopNs : kFirstEffectNs);
    if (cause == Cause::request)
        m_slowUntilNs = nowNs + kGapNs;  // so that its first message is slow from the start
    else
        m_electionUntilNs = nowNs + kElectionStartsNs;
}

bool AutoSpeed::isWatching(TimeNs nowNs) const { return nowNs < std::max(m_messagesUntilNs, m_electionUntilNs); }

// A lock passes on long after the action that cut off its holder, so the end of its lease counts as an action too.
void AutoSpeed::noteEvents(const History& history, const ClusterState& state, TimeNs nowNs, bool withActions) {
    constexpr std::size_t kMaxEventsVisited = 2000;
    const TimeNs fromNs = std::max(m_seenNs, nowNs - auto_speed::kElectionStartsNs);
    std::vector<std::pair<Cause, TimeNs>> found;
    const KindSet kinds = kindSet<LeaseChanged>() | (withActions ? kindSet<ActionTaken, Shared<ClientStatus>>() : 0);
    history.visitBack(nowNs, kinds, kMaxEventsVisited, [&](const Event& event) {
        if (event.atNs <= fromNs) return false;
        m_seenNs = std::max(m_seenNs, event.atNs);
        if (const std::optional<Cause> cause = auto_speed::causeOf(event, state))
            found.emplace_back(*cause, event.atNs);
        return true;
    });
    for (auto action = found.rbegin(); action != found.rend(); ++action) noteAction(action->first, action->second);
}

double AutoSpeed::updatePlayback(const History& history, const ClusterState& state, TimeNs nowNs) {
    if (nowNs < std::exchange(m_playheadNs, nowNs)) *this = {};
    noteEvents(history, state, nowNs, true);
    return update(history, state, nowNs);
}

double AutoSpeed::update(const History& history, const ClusterState& state, TimeNs nowNs) {
    using namespace auto_speed;
    noteEvents(history, state, nowNs, false);
    if (!isWatching(nowNs) || nowNs > m_actionNs + kLongestNs) return 1;
    const Traffic traffic = trafficAt(history, nowNs);

    // After a split vote, the next round still belongs to the same election.
    const bool awaitsLeader = !canCommit(state, state.leader) && !largestQuorum(state).empty();
    if (nowNs < m_electionUntilNs && awaitsLeader) m_electionUntilNs = std::max(m_electionUntilNs, nowNs + 3 * kHopNs);

    const bool isOwnWrite = isClientWaiting(state, false) || !isOtherProgramWriting(state, nowNs);
    const bool followsAction = nowNs < m_messagesUntilNs && (traffic.votes || (traffic.other && isOwnWrite) ||
                                                             (traffic.reads && isClientWaiting(state, true)));
    const bool isSlow = followsAction || (traffic.votes && nowNs < m_electionUntilNs);
    // What these messages cause belongs to the action too, unless it cannot be told from another program's traffic.
    if (isSlow && (traffic.votes || !isOtherProgramWriting(state, nowNs) || nowNs < m_actionNs + 4 * kHopNs))
        m_messagesUntilNs = std::max(m_messagesUntilNs, nowNs + kHopNs);
    return isSlow || nowNs < m_slowUntilNs ? kSlowSpeed : 1;
}

}  // namespace raftarium::observe
