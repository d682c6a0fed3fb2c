// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/event_queue.h"

#include "cluster/common/telemetry/sampling.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace raftarium::gui {

void EventQueue::push(std::vector<observe::Event> events) {
    const std::lock_guard lock(m_mutex);
    if (m_events.size() + events.size() > m_limit && !events.empty()) {
        const observe::TimeNs at = events.back().atNs;
        const observe::NodeId node = events.back().node;
        const auto kept = std::remove_if(events.begin(), events.end(), [](const observe::Event& event) {
            return telemetry::mayBeLeftOut(event.kind);
        });
        const auto count = static_cast<std::uint64_t>(std::distance(kept, events.end()));
        events.erase(kept, events.end());
        if (count > 0) events.push_back({at, node, 0, observe::Lost{count, true}});
    }
    m_events.insert(m_events.end(), std::make_move_iterator(events.begin()), std::make_move_iterator(events.end()));
}

std::vector<observe::Event> EventQueue::takeShare() {
    if (!isBehind()) {
        m_taken = {};  // its room, too: it may be for a hundred thousand
        m_next = 0;
        const std::lock_guard lock(m_mutex);
        m_taken.swap(m_events);
    }
    const std::size_t left = m_taken.size() - m_next, share = std::max(kShareLeast, left / kShares);
    if (m_next == 0 && left <= share) return std::exchange(m_taken, {});
    const auto from = m_taken.begin() + static_cast<std::ptrdiff_t>(m_next);
    m_next += std::min(left, share);
    return {std::make_move_iterator(from),
            std::make_move_iterator(m_taken.begin() + static_cast<std::ptrdiff_t>(m_next))};
}

std::vector<observe::Event> EventQueue::take() {
    std::vector<observe::Event> all(std::make_move_iterator(m_taken.begin() + static_cast<std::ptrdiff_t>(m_next)),
                                    std::make_move_iterator(m_taken.end()));
    m_taken = {};
    m_next = 0;
    const std::lock_guard lock(m_mutex);
    if (all.empty()) return std::exchange(m_events, {});
    std::move(m_events.begin(), m_events.end(), std::back_inserter(all));
    m_events = {};
    return all;
}

}  // namespace raftarium::gui
