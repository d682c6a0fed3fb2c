// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/state_events.h"

#include "cluster/observe/full_state_of.h"

#include <algorithm>

namespace raftarium::observe {

std::vector<Event> eventsOf(const ClusterState& state, TimeNs at) {
    std::vector<Event> events;
    for (const auto& [id, node] : state.nodes) {
        // A node that is down gets a full state too, because its log is still on disk.
        events.push_back({at - 3, id, 0, Shared<FullState>(fullStateOf(node))});
        if (!node.known) events.push_back({at - 2, id, 0, StreamEnded{}});
        if (node.process != ProcessState::running)
            events.push_back(
                {at - 1, id, 0, ProcessChanged{node.process, node.name, 0, node.exitSignal, node.processText}});
    }
    for (const ClientStatus& client : state.clients) events.push_back({at - 1, 0, 0, Shared<ClientStatus>(client)});
    std::stable_sort(events.begin(), events.end(), [](const Event& a, const Event& b) { return a.atNs < b.atNs; });
    return events;
}

}  // namespace raftarium::observe
