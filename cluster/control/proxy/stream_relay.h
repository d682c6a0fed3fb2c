// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A stream relay passes on one of the long-lived responses that carry a member's messages to the peer that dialed it.
// It decodes the frames and encodes the messages again, because a msgappv2 frame depends on the one before it. The
// relay writes its own link heartbeats, so the stream stays open while its messages are held, and it closes the stream
// when the member falls silent.
#pragma once

#include "cluster/control/proxy/relay_context.h"

namespace raftarium::proxy {

// `context` must outlive all connections.
void addStreamRoutes(rpc::HttpRoutes& routes, const RelayContext& context);

}  // namespace raftarium::proxy
