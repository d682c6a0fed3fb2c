// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OpenClients tracks the named clients that still expect something from a node. They are threads on real time, so each
// reports a response a moment after its node has sent it. This class is not thread-safe.
#pragma once

#include "cluster/control/event_marker.h"

#include <map>
#include <string>

namespace raftarium::control {

class OpenClients {
public:
    void add(const observe::Event& event);

    // True if a node has fewer open calls than clients that have been waiting for it since `sentNs` or earlier. A
    // request or a response is then in flight.
    bool isAnyLate(const EventMarker& marker, observe::TimeNs sentNs) const;
    void giveUpOnLate(const EventMarker& marker, observe::TimeNs sentNs);
    // True if a client has a watch, a lock or another request that its node does not count as an open call.
    bool hasUncounted() const;

private:
    struct Client {
        observe::NodeId node = 0;
        observe::TimeNs sentNs = 0;
        bool isCounted = false;
    };

    bool isLateAt(observe::NodeId id, const EventMarker& marker, observe::TimeNs sentNs) const;

    std::map<std::string, Client> m_clients;  // by name
};

}  // namespace raftarium::control
