// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchBudget limits what a background watch receives per second, because each event costs the server time.
#pragma once

#include "cluster/control/client/etcd_types.h"

#include <chrono>

namespace raftarium::client {

class WatchBudget {
public:
    WatchBudget(std::size_t maxEvents, std::size_t maxBytes) : m_maxEvents(maxEvents), m_maxBytes(maxBytes) {}

    // Returns false if the caller should cancel its watch for a while.
    bool spend(const std::vector<WatchEvent>& events) {
        if (const auto now = std::chrono::steady_clock::now(); now >= m_end) {
            m_end = now + std::chrono::seconds(1);
            m_events = m_bytes = 0;
        }
        m_events += events.size();
        for (const WatchEvent& event : events) m_bytes += event.kv.key.size() + event.kv.value.size();
        return m_events <= m_maxEvents && m_bytes <= m_maxBytes;
    }

private:
    std::size_t m_maxEvents, m_maxBytes, m_events = 0, m_bytes = 0;
    std::chrono::steady_clock::time_point m_end;
};

}  // namespace raftarium::client
