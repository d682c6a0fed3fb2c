// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/read_reports.h"

#include <utility>
#include <vector>

namespace raftarium::rpc {

void ReadReports::served(telemetry::ReadServed read, const base::Clock& clock) {
    const base::Nanoseconds now = clock.realNow();
    std::vector<telemetry::Event> events;
    if (now - m_secondNs >= base::kSecond) {
        m_secondNs = now;
        m_told = 0;
    }
    // The first that is left out is told at once, the others with the next second.
    const bool tells = ++m_told <= kPerSecond;
    if (!tells) ++m_leftOut;
    if (m_leftOut > 0 && (tells || m_told == kPerSecond + 1))
        events.push_back({clock.stamp(), 0, 0, telemetry::Lost{std::exchange(m_leftOut, 0), true}});
    if (tells) events.push_back({clock.stamp(), 0, 0, std::move(read)});
    if (!events.empty()) m_hub.publish(events);
}

}  // namespace raftarium::rpc
