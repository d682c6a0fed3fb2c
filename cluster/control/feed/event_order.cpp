// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/event_order.h"

#include "cluster/common/telemetry/sampling.h"

#include <algorithm>
#include <iterator>

namespace raftarium::control {

LiveFeed::Observer EventOrder::observer() {
    LiveFeed::Observer observer;
    observer.onEvents = [this](std::vector<observe::Event> events) { push(std::move(events)); };
    observer.onProgress = [this](const CompleteUntil& moment) { complete(moment); };
    return observer;
}

void EventOrder::push(std::vector<observe::Event> events) {
    if (events.empty()) return;
    {
        const std::lock_guard lock(m_mutex);
        if (m_events.size() + events.size() > m_limit) {
            const observe::TimeNs at = events.back().atNs;
            const observe::NodeId node = events.back().node;
            const auto left =
                std::erase_if(events, [](const observe::Event& event) { return telemetry::mayBeLeftOut(event.kind); });
            if (left > 0) events.push_back({at, node, 0, observe::Lost{left, true}});
        }
        std::move(events.begin(), events.end(), std::back_inserter(m_events));
    }
}

void EventOrder::complete(const CompleteUntil& moment) {
    const std::lock_guard lock(m_mutex);
    m_complete = moment;
    m_changed.notify_all();
}

void EventOrder::end() {
    {
        const std::lock_guard lock(m_mutex);
        m_ended = true;
    }
    m_changed.notify_all();
}

std::vector<observe::Event> EventOrder::take(std::chrono::milliseconds wait) {
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, wait, [this] { return m_ended || m_complete.realNs != m_taken.realNs; });
    m_taken = m_complete;
    const auto end = std::stable_partition(m_events.begin(), m_events.end(), [this](const observe::Event& event) {
        return m_ended || event.atNs <= m_taken.stampNs;
    });
    std::vector<observe::Event> out(std::make_move_iterator(m_events.begin()), std::make_move_iterator(end));
    m_events.erase(m_events.begin(), end);
    std::stable_sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.atNs < b.atNs; });
    return out;
}

}  // namespace raftarium::control
