// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Between the telemetry threads and the frame: bounded. When the view cannot keep up, the events of a batch that may be
// left out (telemetry/sampling.h) are, and an observe::Lost stands in their place; state events always get in.
#pragma once

#include "cluster/observe/event.h"

#include <mutex>
#include <vector>

namespace raftarium::gui {

class EventQueue {
public:
    explicit EventQueue(std::size_t limit = 400'000) : m_limit(limit) {}

    void push(std::vector<observe::Event> events);
    // What came, in the order it came. Of very many only a part, which grows with what waits: after a moment without
    // frames the next ones take it in together, and none of them for long.
    std::vector<observe::Event> takeShare();
    std::vector<observe::Event> take();  // all
    // Something that had come at the last call was left for the next one.
    bool isBehind() const { return m_next < m_taken.size(); }

private:
    static constexpr std::size_t kShareLeast = 4000, kShares = 16;

    const std::size_t m_limit;
    std::mutex m_mutex;
    std::vector<observe::Event> m_events;
    std::vector<observe::Event> m_taken;  // for whoever takes, without the lock; those before m_next are gone
    std::size_t m_next = 0;
};

}  // namespace raftarium::gui
