// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The time, for layers that must not know which clock it comes from.
#pragma once

#include <cstdint>

namespace raftarium::base {

using Nanoseconds = std::int64_t;

inline constexpr Nanoseconds kMicrosecond = 1'000;
inline constexpr Nanoseconds kMillisecond = 1'000'000;
inline constexpr Nanoseconds kSecond = 1'000'000'000;

class Clock {
public:
    virtual ~Clock() = default;
    virtual Nanoseconds monotonicNow() const = 0;  // the time that timers follow
    virtual Nanoseconds wallNow() const = 0;       // since 1970-01-01 UTC

    // Only a cluster clock (cluster/common/clock) differs from real time, which is CLOCK_MONOTONIC.
    virtual Nanoseconds realNow() const { return monotonicNow(); }
    // Returns the real time at which monotonicNow() reaches `time`, or INT64_MAX if it will not at the current speed.
    virtual Nanoseconds realTimeAt(Nanoseconds time) const { return time; }
    // Returns the timestamp for an event. Timers must not use it, because it advances even while the clock is paused.
    virtual Nanoseconds stamp() const { return monotonicNow(); }
    virtual bool isPaused() const { return false; }
};

// The machine's clocks.
class SystemClock final : public Clock {
public:
    Nanoseconds monotonicNow() const override;
    Nanoseconds wallNow() const override;
};

// A clock for tests: its time changes only by advance().
class ManualClock final : public Clock {
public:
    Nanoseconds monotonicNow() const override { return m_now; }
    Nanoseconds wallNow() const override { return m_wallOffset + m_now; }
    void advance(Nanoseconds by) { m_now += by; }

private:
    Nanoseconds m_now = 0;
    Nanoseconds m_wallOffset = 1'700'000'000 * kSecond;
};

}  // namespace raftarium::base
