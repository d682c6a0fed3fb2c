// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/loop/own_thread.h"

#include <algorithm>
#include <chrono>
#include <pthread.h>
#include <utility>

namespace raftarium::node {

void OwnThread::begin(LoopSteps& loop) {
    m_thread = std::thread([this, &loop] { run(loop); });
}

void OwnThread::run(LoopSteps& loop) {
    pthread_setname_np(pthread_self(), "raft loop");
    base::Nanoseconds due = 0;
    do {
        due = loop.step();
        if (!loop.maySleep()) due = 0;
    } while (sleepUntil(due));
    loop.ended();
}

bool OwnThread::sleepUntil(base::Nanoseconds dueNs) {
    using Clock = std::chrono::steady_clock;  // CLOCK_MONOTONIC, as base::SystemClock's
    std::unique_lock lock(m_mutex);
    // Some builds of the standard library convert this to the time of day, which overflows for "never".
    const auto due = std::min(Clock::time_point(std::chrono::nanoseconds(dueNs)), Clock::now() + std::chrono::hours(1));
    if (dueNs > 0) m_changed.wait_until(lock, due, [this] { return m_woken || m_ending; });
    m_woken = false;
    return !m_ending;
}

void OwnThread::wake() {
    {
        const std::lock_guard lock(m_mutex);
        m_woken = true;
    }
    m_changed.notify_one();
}

void OwnThread::end() {
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
    }
    m_changed.notify_one();
    m_thread.join();
}

}  // namespace raftarium::node
