// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What control does to the disk under the log, as the fault gate does to messages: each sync takes longer, or the next
// one fails. MeasuredFiles asks it before each sync of a log file. Safe from any thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/clock/cluster_clock.h"
#include "cluster/server/node/telemetry/telemetry_event.h"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <string>

namespace raftarium::node {

// The delay follows the cluster clock. As a Clock, the gate times the syncs: it tells real time, except that each delay
// counts as its cluster time. A sync that spans a pause then does not appear to have taken minutes.
class DiskGate final : public base::Clock {
public:
    explicit DiskGate(clock::ClockPtr clock = clock::ClusterClock::realTime()) : m_clock(std::move(clock)) {}

    base::Nanoseconds monotonicNow() const override { return m_clock->realNow() - m_excessNs; }
    base::Nanoseconds wallNow() const override { return m_clock->wallNow(); }

    // `onWait` runs whenever a sync starts to wait. Set it before the first sync.
    void setOnWait(std::function<void()> onWait) { m_onWait = std::move(onWait); }
    // Returns the cluster time until which a sync waits, or 0 if none does.
    base::Nanoseconds waitsUntilNs() const { return m_waitsUntilNs; }
    void clockChanged();

    void set(const DiskFaults& faults);  // a wait in progress takes the new time, from its beginning
    DiskFaults faults() const;
    // Returns when a slow disk would be done, or with the error of a failing one: Errc::ioError, with the path.
    base::Status beforeSync(const std::string& path);
    // The process ends: from now on nothing waits or fails.
    void open();

private:
    base::Status wait(std::unique_lock<std::mutex>& lock, base::Nanoseconds beganNs, const std::string& path);

    const clock::ClockPtr m_clock;
    std::function<void()> m_onWait;
    std::atomic<base::Nanoseconds> m_waitsUntilNs = 0, m_excessNs = 0;
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    DiskFaults m_faults;
    bool m_open = false;
};

}  // namespace raftarium::node
