// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A long way to a server on this machine: connections to its port reach the server's, and all bytes come later.
#pragma once

#include <atomic>
#include <chrono>
#include <thread>

namespace raftarium::test {

class SlowRelay {
public:
    // `delay`: each way.
    SlowRelay(int serverPort, std::chrono::milliseconds delay);
    ~SlowRelay();  // closes all connections
    SlowRelay(const SlowRelay&) = delete;
    SlowRelay& operator=(const SlowRelay&) = delete;

    int port() const { return m_port; }
    // Stops forwarding for `length`, starting `wait` from now.
    void pauseAfter(std::chrono::milliseconds wait, std::chrono::milliseconds length) {
        m_pauseFrom = std::chrono::steady_clock::now() + wait;
        m_pauseUntil = m_pauseFrom.load() + length;
    }

private:
    void run();

    const int m_serverPort;
    const std::chrono::milliseconds m_delay;
    int m_listener = -1, m_port = 0;
    std::atomic<bool> m_stop = false;
    std::atomic<std::chrono::steady_clock::time_point> m_pauseFrom, m_pauseUntil;
    std::thread m_thread;
};

}  // namespace raftarium::test
