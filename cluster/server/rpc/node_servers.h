// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All servers of a running node: the client port and the peer port on the edge thread, which also runs the raft loop,
// and the admin socket on a thread of its own.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/peers/peer_transport.h"

#include <memory>

namespace raftarium::rpc {

class NodeServers {
public:
    // `transport` is the one that the node was created with. All arguments must outlive the servers.
    NodeServers(node::Node& node, PeerTransport& transport, const node::Config& config);
    ~NodeServers();

    // Opens all listeners and serves them. Errors name the flag and the URL or path; then the node must not start.
    base::Status start();
    // What the node is started with, after start().
    node::LoopThread& loopThread();
    // Stops accepting calls; calls in progress end within `grace`. Then stop the node, then call end().
    void stopClients(base::Nanoseconds grace);
    // False: a call was not answered in time. It would use objects that are to be destroyed, so the process must end
    // without destroying them (std::quick_exit).
    [[nodiscard]] bool end(base::Nanoseconds within = base::kSecond);

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

// Checks that all listen URLs of the configuration can be used. Call it before writing to the data directory.
base::Status checkListeners(const node::Config& config);

}  // namespace raftarium::rpc
