// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PeriodicThread calls a function on its own thread, with a pause before each call, until it is destroyed.
#pragma once

#include <chrono>
#include <functional>
#include <future>
#include <thread>

namespace raftarium::evidence {

class PeriodicThread {
public:
    PeriodicThread(std::chrono::milliseconds pause, std::function<void()> step)
        : m_thread([pause, step = std::move(step), stopped = m_stop.get_future()] {
              while (stopped.wait_for(pause) == std::future_status::timeout) step();
          }) {}
    ~PeriodicThread() {
        m_stop.set_value();
        m_thread.join();
    }

private:
    std::promise<void> m_stop;
    std::thread m_thread;
};

}  // namespace raftarium::evidence
