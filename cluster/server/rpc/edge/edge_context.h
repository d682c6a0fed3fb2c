// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the parts of the edge share: whom requests go to, and the limits. They outlive all connections.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/rpc/call/call_figures.h"
#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <cstddef>
#include <cstdint>
#include <limits>

namespace raftarium::rpc {

class GrpcStreamList;
class GrpcUnaryPool;
class StreamOpener;
struct Http1Options;
struct HttpPolicy;

struct EdgeLimits {
    std::size_t receiveMessageBytesMax = 0;                                          // of a gRPC message; 0 = no limit
    std::uint32_t concurrentStreamsMax = std::numeric_limits<std::uint32_t>::max();  // of a connection
    // How grpc-go, and so etcd, treats pings.
    base::Nanoseconds keepaliveMinTime = 5 * base::kSecond;      // between two pings of a client with open calls
    base::Nanoseconds keepaliveInterval = 7200 * base::kSecond;  // without a sign of the client, after which we ping
    base::Nanoseconds keepaliveTimeout = 20 * base::kSecond;     // for the answer
    base::Nanoseconds handshakeTimeout = 10 * base::kSecond;
    base::Nanoseconds headerTimeout = 30 * base::kSecond;  // for the first bytes, and for a request of HTTP/1.1
    base::Nanoseconds idleTimeout = 300 * base::kSecond;   // of a connection of HTTP/1.1 between requests
    base::Nanoseconds writeTimeout = 0;  // for an HTTP/1.1 client that has stopped reading; 0 for none
    // Beyond this number, the address with the most connections loses its least active one. 0 for no limit.
    std::size_t maxConnections = 0;
    bool acceptsHttp2 = true;
};

// What a port serves. Without a table there is no gRPC there, without routes no HTTP.
struct EdgeContext {
    EdgeThread& edge;
    StreamOpener* opener = nullptr;
    const MethodTable* methods = nullptr;
    CallFigures* figures = nullptr;  // of the methods; may be null
    GrpcUnaryPool* unaryCalls = nullptr;
    GrpcStreamList* streams = nullptr;
    const HttpRoutes* routes = nullptr;
    const HttpPolicy* policy = nullptr;   // with routes
    const Http1Options* http1 = nullptr;  // likewise
    EdgeLimits limits;
};

}  // namespace raftarium::rpc
