// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A TelemetrySource is what the telemetry service reads from: a node, or a proxy that observes one.
#pragma once

#include "cluster/server/node/telemetry/telemetry_hub.h"

#include <cstdint>
#include <functional>

namespace raftarium::rpc {

// The service calls these methods on its own thread.
class TelemetrySource {
public:
    virtual ~TelemetrySource() = default;

    // A FullState that is published in the hub reaches the subscribers in its place among the events.
    virtual node::TelemetryHub& hub() = 0;
    virtual std::uint64_t incarnation() const = 0;
    // Calls `done` once, on any thread, with a FullState whose sequence is that of the last event it includes. Returns
    // false, and never calls `done`, if the source is stopping.
    virtual bool requestState(std::function<void(telemetry::Event)> done) = 0;
};

}  // namespace raftarium::rpc
