// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When the log should say that another member cannot be reached: once, when it has been so for a moment, and then ever
// more rarely; and once when it is back.
#pragma once

#include "cluster/common/base/clock.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {

class Reachability {
public:
    // An attempt has failed. True: it should be said.
    bool failed(base::Nanoseconds now) {
        if (m_lostSince == 0) {
            m_lostSince = now;
            m_sayAt = now + kPatience;
            m_pause = kFirstPause;
        }
        if (now < m_sayAt) return false;
        m_sayAt = now + m_pause;
        m_pause = std::min(10 * m_pause, kLastPause);
        m_said = true;
        return true;
    }
    // One has succeeded. For how long it had not been reached, if that was said; else 0.
    base::Nanoseconds succeeded(base::Nanoseconds now) {
        const base::Nanoseconds since = std::exchange(m_lostSince, 0);
        return std::exchange(m_said, false) ? std::max<base::Nanoseconds>(now - since, 1) : 0;
    }

private:
    // Members that start together do not find each other at once.
    static constexpr base::Nanoseconds kPatience = base::kSecond;
    static constexpr base::Nanoseconds kFirstPause = 60 * base::kSecond, kLastPause = 3600 * base::kSecond;

    base::Nanoseconds m_lostSince = 0;  // 0: it is reached, or was not tried
    base::Nanoseconds m_sayAt = 0;
    base::Nanoseconds m_pause = 0;  // until it is said again
    bool m_said = false;
};

}  // namespace raftarium::rpc
