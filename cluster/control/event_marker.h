// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An EventMarker says how far each node's telemetry had come at one moment. An observer that has received that much has
// every event up to that moment (see feed/live_feed.h).
#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <map>

namespace raftarium::control {

struct EventMarker {
    struct Node {
        int pid = 0;                  // 0 if the node is down
        bool isRunning = false;       // a frozen node cannot send anything, so only an open stream is awaited
        std::uint64_t lastEvent = 0;  // the sequence number
        std::uint64_t openCalls = 0;  // the reads and writes that it has not responded to
    };

    observe::TimeNs stampNs = 0;
    std::map<observe::NodeId, Node> nodes{};  // etcd cannot say how far it has come, so its members are missing
};

}  // namespace raftarium::control
