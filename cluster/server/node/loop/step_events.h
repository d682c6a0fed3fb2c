// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StepEvents counts the events at which a step of the cluster clock stops. It does not rely on telemetry, which reports
// messages only while somebody is listening.
#pragma once

#include "cluster/common/telemetry/message.h"
#include "cluster/server/node/status.h"
#include "cluster/server/raft/message.h"
#include "cluster/server/raft/tracker/tracker.h"

#include <array>
#include <cstdint>

namespace raftarium::node {

class StepEvents {
public:
    // The message was sent or has arrived. Heartbeats, empty appends and acknowledgments keep flowing when nothing
    // happens, so they are visible only through a change of state, if they confirm a read, or if the node ignores them
    // because they are from before its `term`.
    void addMessage(const raft::Message& message, raft::Term term) {
        using enum raft::MessageType;
        ++m_messages;
        const bool isHeartbeat = message.type == heartbeat || message.type == heartbeatResp;
        const bool isRoutine = (isHeartbeat && message.context.size() == 0) ||
                               (message.type == app && message.entries.empty()) ||
                               (message.type == appResp && !message.reject);
        const bool isOutdated = message.type != heartbeatResp && message.term != 0 && message.term < term;
        if (!isRoutine || isOutdated) ++m_visible;
    }
    void addLoss(const telemetry::Message& message) {  // of a message that was in flight
        using enum telemetry::MessageKind;
        ++m_messages;
        const bool isRoutine = message.kind == heartbeat || message.kind == heartbeatAck ||
                               (message.kind == append && message.entryCount == 0);
        if (!isRoutine) ++m_visible;
    }

    // A request leaves `pendingRequests` without any other change when it times out, and so does a leadership
    // transfer, after which the node takes proposals again.
    void addState(const NodeStatus& status, const raft::Tracker& tracker, std::uint64_t pendingRequests,
                  bool takesProposals) {
        raft::Index matched = 0;
        for (const auto& peer : tracker.peers) matched += peer.progress.match;
        const State state{static_cast<std::uint64_t>(status.role),
                          status.term,
                          status.leader,
                          status.lastIndex,
                          status.durableIndex,
                          status.commit,
                          status.applied,
                          matched,
                          pendingRequests,
                          takesProposals ? 1U : 0U};
        if (state != m_state) ++m_visible;
        m_state = state;
    }

    std::uint64_t visible() const { return m_visible; }
    std::uint64_t messages() const { return m_messages; }

private:
    using State = std::array<std::uint64_t, 10>;

    State m_state{};
    std::uint64_t m_visible = 0, m_messages = 0;
};

}  // namespace raftarium::node
