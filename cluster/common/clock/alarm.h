// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Alarm is a time at which a client in any process must act, such as the renewal of a lease. A step of the clock
// would otherwise pass that time by several seconds before the client wakes up, so it ends there.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

namespace raftarium::clock {

class Alarm {
public:
    explicit Alarm(ClockPtr clock) : m_clock(std::move(clock)) {}
    Alarm(const Alarm&) = delete;
    Alarm& operator=(const Alarm&) = delete;
    ~Alarm() { clear(); }

    // This does nothing on real time, or if all of the clock file's alarms are in use.
    void set(Nanoseconds time);
    void clear();

    // Returns the time at which a step must end, or kNever. An alarm that is due allows only a short step, because its
    // client may not have set the next one yet.
    static Nanoseconds stepLimit(const ClusterClock& clock);

private:
    ClockPtr m_clock;
    std::atomic<Nanoseconds>* m_slot = nullptr;
    Nanoseconds m_time = 0;
};

}  // namespace raftarium::clock
