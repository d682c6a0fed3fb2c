// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Timeout calls a function once some cluster time has passed, unless it is destroyed first. It replaces a gRPC
// deadline, which would expire during a pause.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

#include <atomic>
#include <functional>
#include <thread>

namespace raftarium::clock {

class Timeout {
public:
    // `clock` must outlive this object. `onExpired` runs on another thread, and never after the destructor.
    Timeout(const ClusterClock& clock, Nanoseconds afterNs, std::function<void()> onExpired)
        : m_thread([this, &clock, deadlineNs = clock.monotonicNow() + afterNs,
                    onExpired = std::move(onExpired)](const std::stop_token& stop) {
              if (!clock.sleepUntil(deadlineNs, stop)) return;
              m_expired = true;
              onExpired();
          }) {}

    bool expired() const { return m_expired; }

private:
    std::atomic<bool> m_expired = false;
    std::jthread m_thread;
};

}  // namespace raftarium::clock
