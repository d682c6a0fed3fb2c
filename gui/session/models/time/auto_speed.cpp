// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/auto_speed.h"

#include "cluster/base/clock.h"
#include "cluster/observe/availability.h"

#include <algorithm>

namespace raftarium::gui {
namespace auto_speed {

using observe::TimeNs;

constexpr TimeNs kHopNs = 300 * base::kMillisecond;  // the link delay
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

Traffic trafficAt(const observe::History& history, TimeNs nowNs) {
    using enum observe::MessageKind;
    Traffic traffic;
    for (const observe::Flight& flight : history.flights(nowNs - kHopNs - kGapNs, nowNs)) {
        // A lost message has no arrival, but it is drawn for as long as the others.
        if (flight.held || std::max(flight.sentNs + kHopNs, flight.endNs) + kGapNs < nowNs) continue;
        const observe::MessageKind kind = flight.message.kind;
        if (kind == voteRequest || kind == preVoteRequest || kind == voteGranted || kind == voteRefused)
            traffic.votes = true;
        else if (flight.message.confirmsRead || kind == readIndex || kind == readIndexAnswer)
            traffic.reads = true;
        else if (kind != heartbeat && kind != heartbeatAck)
            traffic.other = true;
    }
    return traffic;
}

bool isClientWaiting(const observe::ClusterState& state, bool reading) {
    return std::ranges::any_of(state.clients, [reading](const observe::ClientStatus& client) {
        return client.phase == observe::ClientPhase::waiting && (client.verb == observe::ClientVerb::read) == reading;
    });
}

// The commit of a write is announced and acknowledged for two more hops after its response.
bool isOtherProgramWriting(const observe::ClusterState& state, TimeNs nowNs) {
    return std::ranges::any_of(state.calls, [nowNs](const auto& entry) {
        const observe::ClientCall& call = entry.second;
        return !call.named && (call.answeredNs == 0 || nowNs < call.answeredNs + 3 * kHopNs);
    });
}

}  // namespace auto_speed

void AutoSpeed::noteAction(Cause cause, observe::TimeNs nowNs) {
    using namespace auto_speed;
    m_actionNs = nowNs;
    m_messagesUntilNs = nowNs + (cause == Cause::request ? kHopNs : kFirstEffectNs);
    if (cause == Cause::request)
        m_slowUntilNs = nowNs + kGapNs;  // so that its first message is slow from the start
    else
        m_electionUntilNs = nowNs + kElectionStartsNs;
}

bool AutoSpeed::isWatching(observe::TimeNs nowNs) const {
    return nowNs < std::max(m_messagesUntilNs, m_electionUntilNs);
}

double AutoSpeed::update(const observe::History& history, observe::TimeNs nowNs) {
    using namespace auto_speed;
    if (!isWatching(nowNs) || nowNs > m_actionNs + kLongestNs) return 1;
    const observe::ClusterState& state = history.live();
    const Traffic traffic = trafficAt(history, nowNs);

    // After a split vote, the next round still belongs to the same election.
    const bool awaitsLeader = !observe::canCommit(state, state.leader) && !observe::largestQuorum(state).empty();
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

}  // namespace raftarium::gui
