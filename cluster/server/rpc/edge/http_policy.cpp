// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http_policy.h"

#include <algorithm>
#include <string_view>

namespace raftarium::rpc {
namespace {

bool contains(const std::vector<std::string>& list, std::string_view value) {
    return std::find(list.begin(), list.end(), value) != list.end();
}

// Without the port and, if there is one, without the brackets of an IPv6 address.
std::string_view hostName(std::string_view host) {
    const std::size_t colon = host.rfind(':');
    if (colon == std::string_view::npos) return host;
    if (host.starts_with('[')) {
        const std::size_t bracket = host.find(']');
        return bracket + 1 == colon ? host.substr(1, bracket - 1) : host;
    }
    return host.find(':') == colon ? host.substr(0, colon) : host;
}

// etcd's text, which operators find in its documentation.
std::string unknownHostText(std::string_view host) {
    return "\netcd received your request, but the Host header was unrecognized.\n"
           "\nTo fix this, choose one of the following options:\n"
           "- Enable TLS, then any HTTPS request will be allowed.\n"
           "- Add the hostname you want to use to the whitelist in settings.\n"
           "  - e.g. etcd --host-whitelist \"" +
           std::string(host) +
           "\"\n\nThis requirement has been added to help prevent \"DNS Rebinding\" attacks (CVE-2018-5702).\n";
}

void addCorsHeaders(HttpExchange& exchange, const std::string& origin) {
    exchange.addHeader("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE");
    exchange.addHeader("access-control-allow-origin", origin);
    exchange.addHeader("access-control-allow-headers", "accept, content-type, authorization");
}

std::optional<HttpResponse> rejectHost(const HttpPolicy& policy, const HttpRequest& request) {
    const std::vector<std::string>& hosts = policy.hostWhitelist;
    if (const std::string_view host = hostName(request.host);
        !request.peer->tls && !hosts.empty() && !contains(hosts, "*") && !contains(hosts, host)) {
        return HttpResponse::error(421, policy.wrongHostText.empty() ? unknownHostText(host) : policy.wrongHostText);
    }
    return std::nullopt;
}

}  // namespace

bool isCrossOrigin(const HttpRequest& request) {
    const std::string_view origin = request.header("origin");
    return !origin.empty() && origin != (request.peer->tls ? "https://" : "http://") + request.host;
}

std::optional<HttpResponse> rejectWebSocket(const HttpPolicy& policy, const HttpRequest& request) {
    if (auto rejection = rejectHost(policy, request)) return rejection;
    const std::string_view origin = request.header("origin");
    if (!isCrossOrigin(request) || contains(policy.corsOrigins, "*") || contains(policy.corsOrigins, origin))
        return std::nullopt;
    return HttpResponse::error(
        403, "origin " + std::string(origin) + " is not allowed to open a WebSocket; add it to --cors");
}

void serveHttp(const HttpRoutes& routes, const HttpPolicy& policy, HttpExchangePtr exchange) {
    const HttpRequest& request = exchange->request();
    if (auto rejection = rejectHost(policy, request)) return exchange->respond(std::move(*rejection));
    if (policy.corsOrigins.empty()) return routes.serve(std::move(exchange));
    if (contains(policy.corsOrigins, "*")) {
        addCorsHeaders(*exchange, "*");
    } else if (const std::string origin(request.header("origin")); contains(policy.corsOrigins, origin)) {
        addCorsHeaders(*exchange, origin);
    }
    if (request.method == "OPTIONS") return exchange->respond({});
    routes.serve(std::move(exchange));
}

}  // namespace raftarium::rpc
