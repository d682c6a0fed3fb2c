// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HeartbeatProbe measures stalls of a leader's Raft loop from outside, in the same way for our node and for etcd. It
// joins the cluster as a learner that never responds, opens the leader's message stream, and times the heartbeats.
#pragma once

#include "tests/bench/server_process.h"

#include <atomic>
#include <cstdint>
#include <string>
#include <thread>

namespace raftarium::bench {

class HeartbeatProbe {
public:
    static constexpr int kIntervalMs = 10;  // the server must run with this --heartbeat-interval

    HeartbeatProbe() = default;
    ~HeartbeatProbe();
    HeartbeatProbe(const HeartbeatProbe&) = delete;
    HeartbeatProbe& operator=(const HeartbeatProbe&) = delete;

    // The group must have one member. Returns an error message, or an empty string.
    std::string start(const ServerGroup& group);
    // The longest delay of a heartbeat since the last call, including a heartbeat that is overdue now.
    double takeLongestStallMs();

private:
    void receive();

    int m_socket = -1;
    std::atomic<std::int64_t> m_lastNs{0};
    std::atomic<std::int64_t> m_longestGapNs{0};
    std::thread m_thread;
};

}  // namespace raftarium::bench
