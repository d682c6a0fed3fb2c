// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The EventPublisher collects a proxy's telemetry events and passes them to the hub once per turn of the edge thread.
// Under load it samples message and key events by the same rule as a node, so both ends of a message keep the same
// ones. Edge thread only, except for hub().
#pragma once

#include "cluster/server/node/telemetry/telemetry_budget.h"
#include "cluster/server/node/telemetry/telemetry_hub.h"
#include "cluster/server/rpc/edge/edge_thread.h"

#include <vector>

namespace raftarium::proxy {

class EventPublisher final : rpc::Task {
public:
    EventPublisher(rpc::EdgeThread& edge, telemetry::NodeId node);

    node::TelemetryHub& hub() { return m_hub; }
    // Sets the event's node and time.
    void publish(telemetry::Event event);
    void publish(telemetry::EventKind kind, telemetry::Source source) {
        publish({0, 0, 0, std::move(kind), {}, source});
    }
    // Passes all collected events to the hub now. Returns the sequence number of the last event.
    std::uint64_t flush();

private:
    void run() override;
    bool admits(const telemetry::EventKind& kind, base::Nanoseconds now);
    void schedule();

    rpc::EdgeThread& m_edge;
    const telemetry::NodeId m_node;
    node::TelemetryHub m_hub;
    node::TelemetryBudget m_budget;
    std::vector<telemetry::Event> m_events;
    std::uint64_t m_candidates = 0;  // events that were subject to sampling
    std::uint64_t m_sampledOut = 0;  // since the last flush
    bool m_scheduled = false;
};

}  // namespace raftarium::proxy
