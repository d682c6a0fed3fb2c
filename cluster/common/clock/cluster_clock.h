// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterClock tells the time of one cluster. A local cluster of Raftarium nodes has a shared clock, which can be
// paused and run at other speeds. Every other cluster has real time. All methods are thread-safe.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/common/clock/clock_file.h"

#include <atomic>
#include <memory>
#include <stop_token>
#include <string>

namespace raftarium::clock {

inline constexpr double kMinSpeed = 0.01, kMaxSpeed = 4;

class ClusterClock;
using ClockPtr = std::shared_ptr<const ClusterClock>;

class ClusterClock final : public base::Clock {
public:
    static const ClockPtr& realTime();
    static base::Result<ClockPtr> open(const std::string& path);
    ClusterClock(std::shared_ptr<ClockFile> file, std::string path)
        : m_file(std::move(file)), m_path(std::move(path)) {}

    bool isShared() const { return m_file != nullptr; }
    ClockFile* file() const { return m_file.get(); }  // null for real time
    const std::string& path() const { return m_path; }
    ClockState state() const { return m_file ? m_file->read() : ClockState(); }

    Nanoseconds monotonicNow() const override;
    Nanoseconds wallNow() const override { return base::SystemClock().wallNow(); }
    Nanoseconds realNow() const override { return base::SystemClock().monotonicNow(); }
    Nanoseconds realTimeAt(Nanoseconds time) const override;
    // Stamps of a shared clock are unique across all processes, so they keep cause before effect during a pause.
    Nanoseconds stamp() const override;
    bool isPaused() const override { return !state().running; }

    Nanoseconds latest() const;  // no event so far has a later stamp
    double seconds() const;      // since the supervisor started
    int waitingReads() const;    // linearizable reads at all nodes, except those of the app's panels

    // These describe a rewindable cluster. Its time goes back in a rewind, and only then does rewinds() change.
    bool isRewindable() const { return m_file && m_file->rewindable; }
    bool isInLockstep() const { return m_file && m_file->lockstep; }
    std::uint32_t rewinds() const { return m_file ? m_file->rewinds.load() : 0; }
    bool isRewinding() const { return rewinds() % 2 == 1; }
    Nanoseconds originNs() const { return m_file ? m_file->originNs.load() : 0; }  // where seconds() is 0
    // Returns the time for a node's timers. In lockstep, it does not move between two instants.
    Nanoseconds timerNow() const { return isInLockstep() ? m_file->instantNs.load() : monotonicNow(); }

    // Also true if the supervisor died during a pause or in lockstep, because nothing would end the wait otherwise.
    bool hasReached(Nanoseconds time) const;
    // Returns false if a stop was requested first.
    bool sleepUntil(Nanoseconds time, const std::stop_token& stop = {}) const;
    // Returns how long to sleep before calling hasReached() again. The speed may change during that time.
    Nanoseconds pollIntervalFor(Nanoseconds time) const;

private:
    const std::shared_ptr<ClockFile> m_file;
    const std::string m_path;
    mutable std::atomic<Nanoseconds> m_highestNs = 0;
    mutable std::atomic<std::uint32_t> m_highestRewinds = 0;  // m_highestNs is from after this rewind
};

}  // namespace raftarium::clock
