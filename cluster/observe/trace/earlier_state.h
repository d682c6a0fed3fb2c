// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EarlierState accumulates the cluster state, the held messages and the keys in each node's store, so that a recording
// can start from them.
#pragma once

#include "cluster/observe/trace/state_events.h"

#include <algorithm>
#include <map>

namespace raftarium::observe {

class EarlierState {
public:
    void add(const Event& event) {
        reduce(m_state, event);
        trackHeld(event);
        if (const auto* change = std::get_if<KeyChanged>(&event.kind)) {
            const std::pair key(event.node, std::string(change->key.view()));
            if (change->deleted)
                m_keys.erase(key);
            else
                m_keys[key] = event;
        }
    }
    std::vector<Event> events(TimeNs at) const {
        std::vector<Event> events;
        for (const auto& [key, event] : m_keys) events.push_back(event);
        std::sort(events.begin(), events.end(), [](const Event& a, const Event& b) {
            return std::get<KeyChanged>(a.kind).main < std::get<KeyChanged>(b.kind).main;
        });
        for (Event& event : events) {
            event.atNs = at - 4;
            event.cause = {};
        }
        const std::vector<Event> state = eventsWithoutKeys(at);
        events.insert(events.end(), state.begin(), state.end());
        return events;
    }
    std::vector<Event> eventsWithoutKeys(TimeNs at) const {
        std::vector<Flight> flights;
        for (const auto& [key, flight] : m_held) flights.push_back(flight);
        return eventsOf(m_state, at, flights);
    }
    std::size_t keyCount() const { return m_keys.size(); }
    bool empty() const { return m_state.nodes.empty(); }

private:
    // A FlightIndex would keep every message of the run.
    void trackHeld(const Event& event) {
        const auto hold = [&](const Message& message) {
            Flight& flight = m_held[message.key];
            flight.message = message;
            flight.held = true;
            flight.heldNs = event.atNs;
            flight.droppedAtReceiver = event.node == message.to;
        };
        const auto isHeldHere = [&event](const auto& entry) { return entry.second.holder() == event.node; };
        if (const auto* delayed = std::get_if<MessageDelayed>(&event.kind)) {
            if (delayed->untilNs == 0)
                hold(delayed->message);
            else
                m_held.erase(delayed->message.key);
        } else if (const auto* received = std::get_if<MessageReceived>(&event.kind)) {
            m_held.erase(received->message.key);
        } else if (const auto* dropped = std::get_if<MessageDropped>(&event.kind)) {
            m_held.erase(dropped->message.key);
        } else if (const auto* process = std::get_if<ProcessChanged>(&event.kind)) {
            if (process->state == ProcessState::stopped) std::erase_if(m_held, isHeldHere);
        } else if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
            if ((*full)->heldIsComplete) std::erase_if(m_held, isHeldHere);
            for (const Message& listed : (*full)->held) hold(listed);
        }
    }

    ClusterState m_state;
    std::map<MessageKey, Flight> m_held;
    std::map<std::pair<NodeId, std::string>, Event> m_keys;
};

}  // namespace raftarium::observe
