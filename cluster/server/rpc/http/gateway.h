// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Gateway implements etcd's JSON gateway (POST /v3/kv/range and so on) for HTTP clients without gRPC. Each request
// becomes a call through the method table, with the same checks and metrics as a gRPC call. Streams respond with one
// line per message. Large bodies are converted on a worker thread. Edge thread only, except for stop() and live().
#pragma once

#include "cluster/server/rpc/api/callers.h"
#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/edge/http_policy.h"
#include "cluster/server/rpc/http/gateway_context.h"

#include <atomic>
#include <cstddef>
#include <string_view>
#include <unordered_map>

namespace raftarium::rpc {

class Gateway {
public:
    struct Options {
        std::size_t messageBytesMax = 0;  // limits a request as a protobuf message; 0 = no limit
        // If this is set and authentication is enabled, certificates with a CN are rejected, because the CN would be
        // ignored.
        bool clientCertAuth = false;
    };
    // All arguments must outlive the gateway. `figures` may be null.
    Gateway(EdgeThread& edge, const MethodTable& methods, CallFigures* figures, const Callers& callers,
            const Options& options)
        : m_context{edge, methods, figures}, m_callers(callers), m_options(options) {}

    void addTo(HttpRoutes& routes);  // call this after all methods have been added to the table
    // Serves the same paths over WebSocket. `policy` must outlive the gateway. `textBytesMax` limits a request's JSON.
    void addWebSocketsTo(HttpRoutes& routes, const HttpPolicy& policy, std::size_t textBytesMax);
    // Joins the worker thread and drops the conversions that are still queued.
    void stop() { m_context.work.stop(); }
    // The number of calls whose handler is still running.
    int live() const { return m_context.live.load(std::memory_order_acquire); }

private:
    std::optional<HttpResponse> rejectCertificate(const HttpRequest& request) const;
    const GatewayRoute* routeOf(const HttpRequest& request) const;  // null for an unknown path
    void serve(const HttpExchangePtr& exchange);
    void call(const GatewayRoute& route, const HttpExchangePtr& exchange, CallInfo info);

    GatewayContext m_context;
    const Callers& m_callers;
    const Options m_options;
    std::unordered_map<std::string_view, GatewayRoute> m_routes;  // keyed by the path after /v3
};

}  // namespace raftarium::rpc
