// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An EventSource delivers the events of some of a cluster's nodes to a LiveFeed.
#pragma once

#include "cluster/control/client/admin_client.h"
#include "cluster/control/spec/cluster_spec.h"

#include <memory>
#include <vector>

namespace raftarium::control {

// A source calls these on its own threads, and delivers each node's events in order. If `onBatch` is set, it gets the
// same events in the form that recordings keep, except for StreamEnded and ProcessChanged.
using EventCallbacks = client::TelemetryStream::Callbacks;

class EventSource {
public:
    virtual ~EventSource() = default;  // no callback runs afterward
    // Replaces the set of nodes to report on.
    virtual void follow(const std::vector<NodeSpec>& nodes) = 0;
};

// Streams telemetry from the admin socket of each node, or of its proxy.
std::unique_ptr<EventSource> openTelemetrySource(EventCallbacks callbacks);

}  // namespace raftarium::control
