// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/trace/state_events.h"

#include "cluster/observe/full_state_of.h"

#include <algorithm>
#include <utility>

namespace raftarium::observe {

namespace {

// As in a node's own list, heartbeats are the first to be left out.
std::vector<Message> messagesHeldBy(NodeId holder, TimeNs at, const std::vector<Flight>& flights) {
    std::vector<Message> held;
    for (const Flight& flight : flights) {
        const bool isHeld = flight.heldNs != 0 && flight.heldNs <= at && (flight.held || flight.endNs >= at);
        if (isHeld && flight.holder() == holder) held.push_back(flight.message);
    }
    std::stable_partition(held.begin(), held.end(), [](const Message& message) {
        return message.kind != MessageKind::heartbeat && message.kind != MessageKind::heartbeatAck;
    });
    held.resize(std::min(held.size(), kMaxHeldInFullState));
    return held;
}

}  // namespace

std::vector<Event> eventsOf(const ClusterState& state, TimeNs at, const std::vector<Flight>& flights) {
    std::vector<Event> events;
    for (const auto& [id, node] : state.nodes) {
        // A node that is down gets a full state too, because its log is still on disk.
        FullState full = fullStateOf(node);
        full.held = messagesHeldBy(id, at, flights);
        events.push_back({at - 3, id, 0, Shared<FullState>(std::move(full))});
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
