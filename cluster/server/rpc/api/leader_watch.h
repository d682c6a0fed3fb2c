// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Ends streams whose callers require a leader (metadata hasleader) if this member has known none for a while. As in
// etcd, it checks once per election timeout; the third time in a row without a leader, the streams end with
// "etcdserver: no leader". Edge thread only.
#pragma once

#include "cluster/server/rpc/api/api_context.h"

#include <functional>

namespace raftarium::rpc {

class LeaderWatch {
public:
    // Calls its argument for every open stream.
    using EachStream = std::function<void(const std::function<void(StreamCall&)>&)>;

    LeaderWatch(const ApiContext& context, EachStream eachStream, EdgeThread& edge)
        : m_context(context), m_eachStream(std::move(eachStream)), m_timer(edge) {}
    void start();
    void stop() { m_timer.stop(); }

private:
    void awaitLook();
    void look();

    const ApiContext& m_context;
    EachStream m_eachStream;
    EdgeTimer m_timer;
    base::Nanoseconds m_nextLookNs = 0;  // cluster time
    int m_leaderless = 0;                // checks in a row without a leader
};

}  // namespace raftarium::rpc
