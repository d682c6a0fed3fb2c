// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/leader_watch.h"

#include <algorithm>

namespace raftarium::rpc {
namespace {

constexpr int kLooksWithoutLeader = 3;

}  // namespace

void LeaderWatch::start() {
    const node::Pace pace = m_context.node().status().pace;
    m_nextLookNs = m_context.node().clock().monotonicNow() + pace.tickNs * pace.electionTicks;
    awaitLook();
}

// The timer runs on real time, and the clock may be paused or change its speed meanwhile.
void LeaderWatch::awaitLook() {
    constexpr base::Nanoseconds kMaxWaitNs = 500 * base::kMillisecond;
    const base::Clock& clock = m_context.node().clock();
    const base::Nanoseconds waitNs = clock.realTimeAt(m_nextLookNs) - clock.realNow();
    m_timer.start(std::clamp<base::Nanoseconds>(waitNs, 0, kMaxWaitNs), [this, &clock] {
        if (clock.monotonicNow() < m_nextLookNs) return awaitLook();
        look();
    });
}

void LeaderWatch::look() {
    m_leaderless = m_context.node().status().leader != 0 ? 0 : m_leaderless + 1;
    if (m_leaderless >= kLooksWithoutLeader) {
        m_eachStream([](StreamCall& stream) {
            if (stream.info().hasLeader) stream.finish(toStatus(mvcc::ApiError::noLeader));
        });
    }
    start();
}

}  // namespace raftarium::rpc
