// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EarlierState accumulates the cluster state and the keys in each node's store, so that a recording can start from
// them.
#pragma once

#include "cluster/observe/trace/state_events.h"

#include <algorithm>
#include <map>

namespace raftarium::observe {

class EarlierState {
public:
    void add(const Event& event) {
        reduce(m_state, event);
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
        const std::vector<Event> state = eventsOf(m_state, at);
        events.insert(events.end(), state.begin(), state.end());
        return events;
    }
    const ClusterState& cluster() const { return m_state; }
    std::size_t keyCount() const { return m_keys.size(); }
    bool empty() const { return m_state.nodes.empty(); }

private:
    ClusterState m_state;
    std::map<std::pair<NodeId, std::string>, Event> m_keys;
};

}  // namespace raftarium::observe
