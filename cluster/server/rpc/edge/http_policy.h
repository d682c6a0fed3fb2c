// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which HTTP requests of the client port are answered, and what browsers are told of it (--cors, --host-whitelist).
// gRPC calls do not come here, as in etcd.
#pragma once

#include "cluster/server/rpc/edge/http_exchange.h"

#include <string>
#include <vector>

namespace raftarium::rpc {

struct HttpPolicy {
    // Pages of these origins may read the answers; "*": all. Empty: nothing is said of origins, and OPTIONS is a method
    // like others (listeners for metrics alone).
    std::vector<std::string> corsOrigins;
    // What may stand in Host, without the port, on connections without TLS; "*" among them, or empty: anything.
    std::vector<std::string> hostWhitelist;
    std::string wrongHostText{};  // replaces etcd's explanation
};

// Answers a request that the policy decides by itself (421 for a host, 200 for OPTIONS), and gives all others to
// `routes`. For HTTP/1.1 and HTTP/2. Edge thread.
void serveHttp(const HttpRoutes& routes, const HttpPolicy& policy, HttpExchangePtr exchange);

// Returns true if a page of another origin sent the request. A request without an Origin header does not count.
bool isCrossOrigin(const HttpRequest& request);

// Returns the response to a WebSocket upgrade that the policy forbids. Browsers do not apply CORS to WebSockets, so the
// server has to check the origin itself. etcd does not.
std::optional<HttpResponse> rejectWebSocket(const HttpPolicy& policy, const HttpRequest& request);

}  // namespace raftarium::rpc
