// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcd's JSON gateway: POST /v3/kv/range and so on, for whoever speaks HTTP and no gRPC. A request becomes a call of
// the table of methods, with the same checks and figures as one that came by gRPC. Answers of streams are lines. Long
// texts are read and written on a thread of the gateway's own. Edge thread, but for stop() and live().
#pragma once

#include "cluster/rpc/api/callers.h"
#include "cluster/rpc/edge/http_exchange.h"
#include "cluster/rpc/edge/http_policy.h"
#include "cluster/rpc/http/gateway_desk.h"

#include <atomic>
#include <cstddef>
#include <string_view>
#include <unordered_map>

namespace raftarium::rpc {

class Gateway {
public:
    struct Options {
        std::size_t messageBytesMax = 0;  // of a request, as a message; 0 = no limit
        // With it, whoever shows a certificate with a name is refused while users are checked: the name would be
        // ignored.
        bool clientCertAuth = false;
    };
    // All must outlive it. `figures` may be null.
    Gateway(EdgeThread& edge, const MethodTable& methods, CallFigures* figures, const Callers& callers,
            const Options& options)
        : m_desk{edge, methods, figures}, m_callers(callers), m_options(options) {}

    void addTo(HttpRoutes& routes);  // after all methods were added to the table
    // Serves the same paths over WebSocket. `policy` must outlive the gateway. `textBytesMax` limits a request's JSON.
    void addWebSocketsTo(HttpRoutes& routes, const HttpPolicy& policy, std::size_t textBytesMax);
    // Waits for the thread; texts that wait for it are not read or written any more.
    void stop() { m_desk.work.stop(); }
    // Calls whose handler has not ended.
    int live() const { return m_desk.live.load(std::memory_order_acquire); }

private:
    std::optional<HttpResponse> rejectCertificate(const HttpRequest& request) const;
    const GatewayRoute* routeOf(const HttpRequest& request) const;  // null for an unknown path
    void serve(const HttpExchangePtr& exchange);
    void call(const GatewayRoute& route, const HttpExchangePtr& exchange, CallInfo info);

    GatewayDesk m_desk;
    const Callers& m_callers;
    const Options m_options;
    std::unordered_map<std::string_view, GatewayRoute> m_routes;  // by the path behind /v3
};

}  // namespace raftarium::rpc
