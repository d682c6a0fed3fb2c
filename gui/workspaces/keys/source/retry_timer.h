// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RetryTimer schedules another attempt after an error, and waits longer each time while the errors continue.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>

namespace raftarium::gui {

class RetryTimer : public QTimer {
public:
    static constexpr int kFirstDelayMs = 1000, kMaxDelayMs = 30'000;

    RetryTimer() { setSingleShot(true); }

    // A success does not reset the delay, because a read may keep succeeding while the watch after it keeps failing.
    void schedule() {
        if (isActive()) return;
        const bool continues = m_lastError.isValid() && !m_lastError.hasExpired(interval() + kMaxDelayMs);
        m_lastError.start();
        start(continues ? std::min(2 * interval(), kMaxDelayMs) : kFirstDelayMs);
    }
    void reset() {
        stop();
        m_lastError.invalidate();
    }

private:
    QElapsedTimer m_lastError;
};

}  // namespace raftarium::gui
