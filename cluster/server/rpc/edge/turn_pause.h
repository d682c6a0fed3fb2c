// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How long the edge thread pauses between two turns, so that more requests share one: one awakening, one write to the
// disk, one message to each member, one write to each connection. It is a group commit for all of a turn's work. With
// many clients most of what a request costs is the awakening, and a pause shorter than a request's own latency saves
// it. One client that waits for each answer would only wait longer. From here the two look alike, so that it is tried.
#pragma once

#include "cluster/common/base/clock.h"

#include <cstddef>
#include <cstdint>
#include <functional>

namespace raftarium::rpc {

// How long this thread was ready to run and had no processor, in ns since it began. 0 where the system does not say.
class ProcessorWait {
public:
    ProcessorWait() = default;
    ~ProcessorWait();
    ProcessorWait(const ProcessorWait&) = delete;
    ProcessorWait& operator=(const ProcessorWait&) = delete;

    base::Nanoseconds total();  // always by the same thread

private:
    int m_file = -1;
    bool m_opened = false;
};

// Now and then it looks for a short while how the thread fares without pauses. Where processors are short, whoever
// waits then waits for them, and it pauses. Else it tries pauses, and keeps them if no less is read than without.
class TurnPause {
public:
    static constexpr base::Nanoseconds kLook = 25 * base::kMillisecond;  // and as long a trial
    static constexpr base::Nanoseconds kKeep = 375 * base::kMillisecond;
    // A pause is about as long as the system calls of one turn that reads and answers requests from all connections.
    static constexpr base::Nanoseconds kShortest = 120 * base::kMicrosecond;
    static constexpr base::Nanoseconds kEachConnection = 20 * base::kMicrosecond;
    static constexpr base::Nanoseconds kLongest = 3 * base::kMillisecond;
    // After a trial that failed there are no pauses for a while, after each further one for twice as long.
    static constexpr base::Nanoseconds kGivenUpMax = 64 * kLook;

    // `processorWait` returns a growing total, as ProcessorWait does.
    explicit TurnPause(std::function<base::Nanoseconds()> processorWait) : m_processorWait(std::move(processorWait)) {}

    void turn(base::Nanoseconds now);  // in each turn, before the first arrived()
    // Something has arrived at a connection. `seen` belongs to the connection, and begins with 0.
    void arrived(std::uint32_t& seen) {
        if (seen == m_look) return;
        seen = m_look;
        ++m_connections;
    }
    void read(std::size_t bytes) { m_bytes += bytes; }
    base::Nanoseconds length() const { return m_length; }

private:
    enum class Phase : std::uint8_t { look, trial, keep };
    base::Nanoseconds phaseLength() const;
    void endLook(base::Nanoseconds took);
    void endTrial(double bytesPerNs);

    const std::function<base::Nanoseconds()> m_processorWait;
    Phase m_phase = Phase::keep;
    base::Nanoseconds m_began = 0, m_ends = 0;  // of the phase
    std::size_t m_turns = 0, m_bytes = 0;       // in this phase
    std::uint32_t m_look = 1;                   // serial
    int m_connections = 0;                      // that something has arrived at since the look began
    base::Nanoseconds m_waitedBefore = 0;       // the look
    double m_bytesPerNs = 0;                    // without pauses
    int m_trialsFailed = 0;                     // one after the other
    base::Nanoseconds m_length = 0;
};

}  // namespace raftarium::rpc
