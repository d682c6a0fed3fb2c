// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header declares what the relays of one proxy share, and how they rewrite the HTTP messages that they pass on.
#pragma once

#include "cluster/control/proxy/message_router.h"
#include "cluster/server/rpc/edge/client_connections.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <optional>
#include <string>

namespace raftarium::proxy {

inline constexpr base::Nanoseconds kDialTimeout = 2 * base::kSecond;
// The largest request body, and the largest Raft message in front of a snapshot's data.
inline constexpr std::size_t kMaxRequestBytes = 64 << 20;

struct RelayContext {
    const ProxyOptions& options;
    rpc::ClientConnections& connections;  // to the member
    MessageRouter& router;
};

// Removes the headers that describe one connection or the framing of a body.
rpc::HttpHeaders endToEndHeaders(const rpc::HttpHeaders& headers);
// Appends the headers and the empty line to a request line or status line.
std::string httpHead(std::string firstLine, const rpc::HttpHeaders& headers);
// Encodes the last response on a connection.
std::string finalResponse(const rpc::HttpResponse& response);

// Returns the key of a message that arrived in a request, or nothing unless another member sent it to `self`.
std::optional<telemetry::MessageKey> incomingKey(const rpc::HttpRequest& request, const raft::Message& message,
                                                 telemetry::NodeId self);
rpc::HttpResponse misaddressedResponse();

}  // namespace raftarium::proxy
