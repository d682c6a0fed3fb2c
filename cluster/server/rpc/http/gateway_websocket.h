// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Serves one gateway call over a WebSocket, as grpc-websocket-proxy does in etcd. The client's messages, joined by line
// breaks, form the request body. Each response is one text message, and the connection closes when the call ends.
// Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/websocket_exchange.h"
#include "cluster/server/rpc/http/gateway_context.h"

#include <cstddef>
#include <memory>

namespace raftarium::rpc {

struct WebSocketCall {
    const GatewayRoute* route = nullptr;  // null for an unknown path
    CallInfo info;                    // a token in the cookie "token" or in Sec-WebSocket-Protocol replaces its token
    std::size_t textBytesMax = 0;     // limits a WebSocket message, and a request's JSON
    std::size_t messageBytesMax = 0;  // limits a request as a protobuf message; 0 = no limit
};

std::unique_ptr<Protocol> openGatewayWebSocket(ProtocolHost& host, GatewayContext& context, const HttpRequest& request,
                                               WebSocketCall call);

}  // namespace raftarium::rpc
