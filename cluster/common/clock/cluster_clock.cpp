// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/clock/cluster_clock.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <csignal>
#include <mutex>

namespace raftarium::clock {

const ClockPtr& ClusterClock::realTime() {
    static const ClockPtr clock = std::make_shared<ClusterClock>(nullptr, std::string());
    return clock;
}

base::Result<ClockPtr> ClusterClock::open(const std::string& path) {
    auto file = ClockFile::map(path, false);
    if (!file) return file.error();
    return ClockPtr(std::make_shared<ClusterClock>(std::move(*file), path));
}

// A reader can use the old speed for a moment after the supervisor has chosen the instant of a change. The time that
// this process has already seen then stays until the clock catches up.
Nanoseconds ClusterClock::monotonicNow() const {
    if (!m_file) return realNow();
    const std::uint32_t rewindsBefore = rewinds();
    const ClockState current = m_file->read();
    const Nanoseconds now = current.timeAt(realNow());
    if (current.limitNs != kNever) return now;
    if (m_highestRewinds.load(std::memory_order_relaxed) != rewindsBefore) {
        m_highestNs = now;
        m_highestRewinds = rewindsBefore;
    }
    Nanoseconds highest = m_highestNs.load(std::memory_order_relaxed);
    while (highest < now && !m_highestNs.compare_exchange_weak(highest, now, std::memory_order_relaxed)) {
    }
    return std::max(highest, now);
}

Nanoseconds ClusterClock::realTimeAt(Nanoseconds time) const {
    if (!m_file || time == kNever) return time;
    const ClockState current = m_file->read();
    if (time <= current.clusterNs) return current.realNs;
    if (!current.running) return kNever;
    const double waitNs = std::ceil(static_cast<double>(time - current.clusterNs) / current.speed) + 1;
    if (waitNs > static_cast<double>(kNever) / 2) return kNever;
    const Nanoseconds realNs = current.realNs + static_cast<Nanoseconds>(waitNs);
    // The clock may be waiting at its limit, and then a later time is still in the future.
    return time > current.limitNs ? std::max(realNs, realNow() + base::kMillisecond) : realNs;
}

Nanoseconds ClusterClock::stamp() const {
    const Nanoseconds now = monotonicNow();
    if (!m_file) return now;
    Nanoseconds last = m_file->lastStampNs;
    while (!m_file->lastStampNs.compare_exchange_weak(last, std::max(now, last + 1))) {
    }
    return std::max(now, last + 1);
}

Nanoseconds ClusterClock::latest() const {
    return m_file ? std::max(monotonicNow(), m_file->lastStampNs.load()) : realNow();
}

double ClusterClock::seconds() const {
    if (!m_file) return 0;
    const Nanoseconds now = state().timeAt(realNow());
    return static_cast<double>(now - m_file->originNs) / static_cast<double>(base::kSecond);
}

int ClusterClock::waitingReads() const {
    int reads = 0;
    for (std::size_t slot = 0; m_file && slot < ClockFile::kSlots; ++slot)
        if (m_file->pids[slot] != 0) reads += m_file->nodeSlots[slot].waitingReads;
    return reads;
}

bool ClusterClock::hasReached(Nanoseconds time) const {
    if (monotonicNow() >= time) return true;
    return (isPaused() || isInLockstep()) && ::kill(m_file->supervisorPid, 0) != 0 && errno == ESRCH;
}

Nanoseconds ClusterClock::pollIntervalFor(Nanoseconds time) const {
    const Nanoseconds longestNs = m_file ? 20 * base::kMillisecond : 3600 * base::kSecond;
    return std::clamp<Nanoseconds>(realTimeAt(time) - realNow(), 0, longestNs);
}

bool ClusterClock::sleepUntil(Nanoseconds time, const std::stop_token& stop) const {
    std::mutex mutex;
    std::condition_variable_any stopped;
    std::unique_lock lock(mutex);
    while (!stop.stop_requested() && !hasReached(time))
        stopped.wait_for(lock, stop, std::chrono::nanoseconds(pollIntervalFor(time)), [] { return false; });
    return !stop.stop_requested();
}

}  // namespace raftarium::clock
