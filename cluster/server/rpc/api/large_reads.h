// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Reads that would keep the edge thread too long. Another thread does one at a time, in the order in which they came;
// a client that has not taken what it was sent before waits with its next one, and the others pass it.
#pragma once

#include "cluster/server/rpc/call/call.h"
#include "cluster/server/rpc/call/work_thread.h"

#include <deque>
#include <functional>

namespace raftarium::rpc {

class LargeReads {
public:
    explicit LargeReads(EdgeThread& edge) : m_edge(edge) {}

    // `read` answers the call; it runs on the other thread. If the caller has left meanwhile, or after stop(), the call
    // fails without it. Edge thread.
    void add(UnaryCall& call, std::function<void()> read);
    // Waits for the read that has begun; all others fail. Any thread but the edge's.
    void stop();

private:
    struct Item {
        UnaryCall* call = nullptr;
        std::function<void()> read;
    };
    void next();
    void done();

    EdgeThread& m_edge;
    WorkThread m_thread;
    std::deque<Item> m_queue;
    bool m_reading = false;
};

}  // namespace raftarium::rpc
