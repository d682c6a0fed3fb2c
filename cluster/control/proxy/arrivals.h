// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Arrivals reports each message that reaches the proxy's member, to telemetry and to the observer. It does so before
// the member's reply is seen, but not while the member's process is paused. Edge thread only.
#pragma once

#include "cluster/control/evidence/node_observer.h"
#include "cluster/control/proxy/event_publisher.h"
#include "cluster/control/proxy/process_watch.h"

#include <cstdint>
#include <map>

namespace raftarium::proxy {

// Describes a message as traveling from `key.sender`. Its own `from` differs if a follower has forwarded it.
telemetry::Message describe(const raft::Message& message, const telemetry::MessageKey& key);

class Arrivals {
public:
    using Ticket = std::uint64_t;
    Arrivals(rpc::EdgeThread& edge, EventPublisher& events, evidence::NodeObserver& observer, int pid)
        : m_edge(edge), m_events(events), m_observer(observer), m_process(pid), m_retry(edge) {}

    // The message is being passed to the member. Call settle() when the outcome is known.
    Ticket expect(const raft::Message& message, const telemetry::Message& description);
    // Reports the message as received or as dropped, unless it has been reported already.
    void settle(Ticket ticket, bool accepted);
    // Call this when the member sends a message, which may be the reply to any expected one.
    void reportAll() { report(true); }
    // Discards the messages that the member has not read, and ignores later ones.
    void stop();

private:
    struct Arrival {
        raft::Message message;
        telemetry::Message description;
        bool accepted = false;
    };
    void report(bool all);
    bool isRunning();

    rpc::EdgeThread& m_edge;
    EventPublisher& m_events;
    evidence::NodeObserver& m_observer;
    const ProcessWatch m_process;
    std::map<Ticket, Arrival> m_pending;
    Ticket m_lastTicket = 0;
    base::Nanoseconds m_runningUntilNs = 0;  // the process is assumed to be running until then
    rpc::EdgeTimer m_retry;                  // pending while the process is paused
    bool m_stopped = false;
};

}  // namespace raftarium::proxy
