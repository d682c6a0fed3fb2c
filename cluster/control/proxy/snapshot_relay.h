// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A snapshot relay passes on one POST /raft/snapshot. It reads the MsgSnap at the start of the body, waits until the
// link's faults let the message pass, and then streams the body to the member through a small buffer. A snapshot is
// never duplicated, and the sender of a dropped snapshot gets an error so that it tries again.
#pragma once

#include "cluster/control/proxy/relay_context.h"

namespace raftarium::proxy {

// `context` must outlive all connections.
void addSnapshotRoute(rpc::HttpRoutes& routes, const RelayContext& context);

}  // namespace raftarium::proxy
