// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CuttingRelay forwards plain HTTP/2 connections to a loopback port, and breaks them at a chosen point of a request.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <thread>

namespace raftarium::test {

class CuttingRelay {
public:
    enum class Cut : std::uint8_t { never, beforeRequest, beforeResponse };

    explicit CuttingRelay(int serverPort);
    ~CuttingRelay();
    CuttingRelay(const CuttingRelay&) = delete;
    CuttingRelay& operator=(const CuttingRelay&) = delete;

    std::string endpoint() const { return "127.0.0.1:" + std::to_string(m_port); }
    // Closes all connections at the next request or response. With `staysDown`, it also closes all later ones.
    void cutNext(Cut cut, bool staysDown) {
        m_staysDown = staysDown;
        m_cut = cut;
    }
    bool hasCut() const { return m_hasCut; }

private:
    void run(const std::stop_token& stop);

    const int m_serverPort;
    int m_listener = -1, m_port = 0;
    std::atomic<Cut> m_cut = Cut::never;
    std::atomic<bool> m_staysDown = false, m_hasCut = false;
    std::jthread m_thread;
};

}  // namespace raftarium::test
