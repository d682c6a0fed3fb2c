// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/turn_pause.h"

#include <algorithm>
#include <charconv>
#include <fcntl.h>
#include <string_view>
#include <unistd.h>

namespace raftarium::rpc {
namespace {

// Processors are short when the thread waits for one more than a quarter of the time.
constexpr base::Nanoseconds kShortShare = 4;
// Two short stretches of the same load differ by as much.
constexpr double kNoLess = 0.9;

}  // namespace

ProcessorWait::~ProcessorWait() {
    if (m_file >= 0) close(m_file);
}

// Linux, Documentation/scheduler/sched-stats.rst: "time running, time waiting for a processor, time slices".
base::Nanoseconds ProcessorWait::total() {
    if (!m_opened) m_file = open("/proc/thread-self/schedstat", O_RDONLY | O_CLOEXEC);
    m_opened = true;
    char text[96];
    const ssize_t size = m_file < 0 ? -1 : pread(m_file, text, sizeof text, 0);
    if (size <= 0) return 0;
    const std::string_view line(text, static_cast<std::size_t>(size));
    const std::size_t second = line.find(' ');
    base::Nanoseconds waited = 0;
    if (second != std::string_view::npos) std::from_chars(line.data() + second + 1, line.data() + line.size(), waited);
    return waited;
}

void TurnPause::turn(base::Nanoseconds now) {
    ++m_turns;
    if (now < m_ends) return;
    const base::Nanoseconds took = now - m_began;
    switch (m_phase) {
        case Phase::look:
            endLook(took);
            break;
        case Phase::trial:
            endTrial(static_cast<double>(m_bytes) / static_cast<double>(took));
            break;
        case Phase::keep:
            m_phase = Phase::look;
            m_length = 0;
            ++m_look;
            m_connections = 0;
            m_waitedBefore = m_processorWait();
            break;
    }
    m_began = now;
    m_ends = now + phaseLength();
    m_turns = m_bytes = 0;
}

base::Nanoseconds TurnPause::phaseLength() const {
    if (m_phase != Phase::keep) return kLook;
    return m_trialsFailed == 0 ? kKeep : std::min(kLook << m_trialsFailed, kGivenUpMax);
}

void TurnPause::endLook(base::Nanoseconds took) {
    // A single connection gains nothing: its waiting requests are read together anyway, and a client that waits for
    // each response would pay for two pauses per write.
    if (m_connections <= 1) {
        m_phase = Phase::keep;
        m_trialsFailed = 0;
        return;
    }
    const base::Nanoseconds pause = std::min(kShortest + kEachConnection * m_connections, kLongest);
    // How short processors are: from 1 on, more and more of the thread's time goes into waiting for one.
    const double shortage =
        static_cast<double>((m_processorWait() - m_waitedBefore) * kShortShare) / static_cast<double>(took);
    // Otherwise a pause would mostly hold up one turn.
    const bool turnsCrowd = static_cast<base::Nanoseconds>(m_turns) * pause > took;
    m_phase = turnsCrowd && shortage < 1 ? Phase::trial : Phase::keep;
    if (shortage >= 1)
        m_length = std::min(static_cast<base::Nanoseconds>(shortage * static_cast<double>(pause)), kLongest);
    else if (turnsCrowd)
        m_length = pause;
    if (m_phase == Phase::keep) m_trialsFailed = 0;
    m_bytesPerNs = static_cast<double>(m_bytes) / static_cast<double>(took);
}

void TurnPause::endTrial(double bytesPerNs) {
    m_phase = Phase::keep;
    if (bytesPerNs >= kNoLess * m_bytesPerNs) {
        m_trialsFailed = 0;
    } else {
        m_trialsFailed = std::min(m_trialsFailed + 1, 8);
        m_length = 0;
    }
}

}  // namespace raftarium::rpc
