// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Takes the store that the leader sends (snapshot_upload.h says how): writes it to a file, checks or converts it, and
// passes it to the node. What writes and syncs is a thread of its own, since the edge thread runs the raft loop.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/call/work_thread.h"
#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/peers/peer_transport.h"

namespace raftarium::rpc {

// All must outlive the routes, and `work` must have stopped before the edge does.
void addSnapshotRoute(HttpRoutes& routes, node::Node& node, PeerTransport& transport, WorkThread& work);

}  // namespace raftarium::rpc
