// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EventHorizon says up to which stamp all events have arrived. Events need real time to reach an observer, so a fixed
// amount of cluster time would be too short on a fast clock, and would never pass on a paused one. It is not
// thread-safe.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

#include <deque>

namespace raftarium::clock {

class EventHorizon {
public:
    static constexpr Nanoseconds kMaxDelayNs = 2 * base::kSecond;

    explicit EventHorizon(ClockPtr clock = ClusterClock::realTime()) : m_clock(std::move(clock)) {}

    // Returns a stamp that was current at least `delayNs` of real time ago. Frequent calls make it more recent.
    Nanoseconds stampBefore(Nanoseconds delayNs);

private:
    struct Sample {
        Nanoseconds realNs, stampNs;
    };

    ClockPtr m_clock;
    std::deque<Sample> m_samples;
};

}  // namespace raftarium::clock
