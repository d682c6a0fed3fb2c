// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Everything that clients of a member use: etcd's services as a table of methods, the HTTP endpoints, and the edge that
// serves both. All functions: any thread but the edge's, in this order.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/api/leader_calls.h"
#include "cluster/server/rpc/edge/edge_context.h"

#include <functional>
#include <memory>
#include <string>

namespace raftarium::rpc {

class ClientPort {
public:
    using Log = std::function<void(const std::string&)>;  // any thread
    // All must outlive it. `edge` runs from start() to end().
    ClientPort(const ApiContext& context, Forwarder& forwarder, EdgeThread& edge, Log log);
    ~ClientPort();

    LeaderCalls& leaderCalls();  // also for calls that peers forward
    // The same calls for another port.
    struct Calls {
        const MethodTable* methods = nullptr;
        CallFigures* figures = nullptr;
        EdgeLimits limits;
    };
    Calls calls();

    // Opens the listeners and serves clients. Errors name the flag, the URL or the file.
    base::Status start();
    // After each step of the raft loop, on its thread.
    void stepEnded() { leaderCalls().stepEnded(); }
    // Streams end, no more calls are accepted; those that are open end within `grace`, or are cut off by end().
    void stop(base::Nanoseconds grace);
    // False: a handler did not end in time. It would use objects that are to be destroyed.
    [[nodiscard]] bool end(base::Nanoseconds within);

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::rpc
