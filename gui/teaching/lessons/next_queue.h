// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NextQueue remembers that Next was pressed while a step was still running. It holds at most one press, which becomes
// due once the step's caption has been on screen long enough to read.
#pragma once

#include "cluster/observe/event.h"

#include <algorithm>

namespace raftarium::gui {

class NextQueue {
public:
    void push() { m_queued = true; }
    void clear() { m_queued = false; }
    bool queued() const { return m_queued; }

    void startReading(observe::TimeNs sinceNs, observe::TimeNs durationNs) {
        m_readingSinceNs = sinceNs;
        m_readingNs = durationNs;
    }
    void stopReading() { m_readingNs = 0; }

    // Returns how much of the reading time has passed for the queued press, from 0 to 1.
    double progress(observe::TimeNs nowNs) const {
        if (!m_queued || m_readingNs == 0) return 0;
        return std::clamp(static_cast<double>(nowNs - m_readingSinceNs) / static_cast<double>(m_readingNs), 0.0, 1.0);
    }
    bool due(observe::TimeNs nowNs) const { return progress(nowNs) >= 1; }

private:
    bool m_queued = false;
    observe::TimeNs m_readingSinceNs = 0;
    observe::TimeNs m_readingNs = 0;  // 0 while the step has no caption yet
};

}  // namespace raftarium::gui
