// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The LinkGate runs a node::FaultGate for a proxy. It releases delayed messages on time, publishes what the gate does,
// and limits how much the gate may hold. Edge thread only.
#pragma once

#include "cluster/control/proxy/event_publisher.h"
#include "cluster/server/node/messages/fault_gate.h"
#include "cluster/server/rpc/notes/note.h"

#include <functional>
#include <map>
#include <vector>

namespace raftarium::proxy {

class LinkGate {
public:
    // Messages that would be delayed or held beyond these limits are dropped, as by a full queue.
    static constexpr std::size_t kMaxKeptMessages = 8'192;
    static constexpr std::size_t kMaxKeptBytes = 128 << 20;

    using Forward = std::function<void(node::GatedMessage&&)>;
    LinkGate(rpc::EdgeThread& edge, telemetry::NodeId self, std::uint64_t seed, EventPublisher& events,
             Forward forward);

    // Applies the faults of the link from `key.sender`. Copies that pass go to `forward`, unless `onVerdict` is given.
    // In that case the caller delivers them, and gets the first verdict before this returns.
    void filter(raft::Message message, const telemetry::MessageKey& key, rpc::OnVerdict onVerdict);
    void stop() { m_timer.stop(); }

    // These behave as in node::FaultGate.
    base::Status setFaults(const std::vector<telemetry::LinkFaults>& links);
    void clearFaults();
    base::Status resolve(const telemetry::MessageKey& key, telemetry::HeldAction action);
    const std::vector<telemetry::LinkFaults>& faults() const { return m_faults; }
    std::vector<telemetry::Message> held() const { return m_gate.held(); }
    std::vector<telemetry::Message> heldUpTo(std::size_t max) const { return m_gate.heldUpTo(max); }
    bool isCut(telemetry::NodeId from, telemetry::NodeId to) const { return faultsOf(from, to).cut; }

private:
    struct Tracked {
        telemetry::NodeId origin = 0;  // the message's own `from`
        std::size_t bytes = 0;
        rpc::OnVerdict onVerdict;
    };
    struct Output {
        std::vector<node::GatedMessage> passed;
        std::vector<node::GateEvent> events;
    };
    telemetry::LinkFaults faultsOf(telemetry::NodeId from, telemetry::NodeId to) const;
    bool wouldOverflow(const raft::Message& message, std::size_t bytes) const;
    void faultsChanged();
    void releaseDue();
    void dispatch(Output& output);

    const telemetry::NodeId m_self;
    EventPublisher& m_events;
    const Forward m_forward;
    node::FaultGate m_gate;
    std::vector<telemetry::LinkFaults> m_faults;
    std::map<telemetry::MessageKey, Tracked> m_tracked;  // the messages that are in the gate
    std::size_t m_trackedBytes = 0;
    rpc::EdgeTimer m_timer;
};

}  // namespace raftarium::proxy
