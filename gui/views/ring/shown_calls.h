// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which client's request is shown beside each node.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/history.h"

#include <map>

namespace raftarium::gui {

// The newest at the node of those that wait for their answer or had it a moment ago.
struct ShownCall {
    const observe::ClientCall* call = nullptr;  // of the state it was found in
    int others = 0;                             // so many more wait or were just answered there
};
using ShownCalls = std::map<observe::NodeId, ShownCall>;

// In a state at the time `now`. Bounded: under load only the latest requests are looked at.
ShownCalls callsShown(const observe::ClusterState& state, observe::TimeNs now);

// In a lesson, the newest client stays after its response until the next step does something to the cluster.
class LastCall {
public:
    // Returns null if there is no such request. The result is valid until the next call.
    const observe::ClientCall* at(observe::History& history, observe::TimeNs now);

private:
    observe::ClientCall m_call;  // a cache, because the state forgets a request a few seconds after its response
    observe::TimeNs m_lastEventNs = 0;
};

}  // namespace raftarium::gui
