// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/gateway.h"

#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/http/gateway_call.h"
#include "cluster/server/rpc/http/gateway_responses.h"
#include "cluster/server/rpc/http/gateway_websocket.h"
#include "cluster/server/rpc/http/json_messages.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

struct PathRow {
    const char* path;  // relative to /v3
    const char* method;
};

constexpr PathRow kPaths[] = {
    {"/kv/range", "etcdserverpb.KV/Range"},
    {"/kv/put", "etcdserverpb.KV/Put"},
    {"/kv/deleterange", "etcdserverpb.KV/DeleteRange"},
    {"/kv/txn", "etcdserverpb.KV/Txn"},
    {"/kv/compaction", "etcdserverpb.KV/Compact"},
    {"/watch", "etcdserverpb.Watch/Watch"},
    {"/lease/grant", "etcdserverpb.Lease/LeaseGrant"},
    {"/lease/revoke", "etcdserverpb.Lease/LeaseRevoke"},
    {"/kv/lease/revoke", "etcdserverpb.Lease/LeaseRevoke"},
    {"/lease/keepalive", "etcdserverpb.Lease/LeaseKeepAlive"},
    {"/lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive"},
    {"/kv/lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive"},
    {"/lease/leases", "etcdserverpb.Lease/LeaseLeases"},
    {"/kv/lease/leases", "etcdserverpb.Lease/LeaseLeases"},
    {"/cluster/member/add", "etcdserverpb.Cluster/MemberAdd"},
    {"/cluster/member/remove", "etcdserverpb.Cluster/MemberRemove"},
    {"/cluster/member/update", "etcdserverpb.Cluster/MemberUpdate"},
    {"/cluster/member/list", "etcdserverpb.Cluster/MemberList"},
    {"/cluster/member/promote", "etcdserverpb.Cluster/MemberPromote"},
    {"/maintenance/alarm", "etcdserverpb.Maintenance/Alarm"},
    {"/maintenance/status", "etcdserverpb.Maintenance/Status"},
    {"/maintenance/defragment", "etcdserverpb.Maintenance/Defragment"},
    {"/maintenance/hash", "etcdserverpb.Maintenance/Hash"},
    {"/maintenance/hashkv", "etcdserverpb.Maintenance/HashKV"},
    {"/maintenance/snapshot", "etcdserverpb.Maintenance/Snapshot"},
    {"/maintenance/transfer-leadership", "etcdserverpb.Maintenance/MoveLeader"},
    {"/maintenance/downgrade", "etcdserverpb.Maintenance/Downgrade"},
    {"/auth/enable", "etcdserverpb.Auth/AuthEnable"},
    {"/auth/disable", "etcdserverpb.Auth/AuthDisable"},
    {"/auth/status", "etcdserverpb.Auth/AuthStatus"},
    {"/auth/authenticate", "etcdserverpb.Auth/Authenticate"},
    {"/auth/user/add", "etcdserverpb.Auth/UserAdd"},
    {"/auth/user/get", "etcdserverpb.Auth/UserGet"},
    {"/auth/user/list", "etcdserverpb.Auth/UserList"},
    {"/auth/user/delete", "etcdserverpb.Auth/UserDelete"},
    {"/auth/user/changepw", "etcdserverpb.Auth/UserChangePassword"},
    {"/auth/user/grant", "etcdserverpb.Auth/UserGrantRole"},
    {"/auth/user/revoke", "etcdserverpb.Auth/UserRevokeRole"},
    {"/auth/role/add", "etcdserverpb.Auth/RoleAdd"},
    {"/auth/role/get", "etcdserverpb.Auth/RoleGet"},
    {"/auth/role/list", "etcdserverpb.Auth/RoleList"},
    {"/auth/role/delete", "etcdserverpb.Auth/RoleDelete"},
    {"/auth/role/grant", "etcdserverpb.Auth/RoleGrantPermission"},
    {"/auth/role/revoke", "etcdserverpb.Auth/RoleRevokePermission"},
    {"/lock/lock", "v3lockpb.Lock/Lock"},
    {"/lock/unlock", "v3lockpb.Lock/Unlock"},
    {"/election/campaign", "v3electionpb.Election/Campaign"},
    {"/election/proclaim", "v3electionpb.Election/Proclaim"},
    {"/election/leader", "v3electionpb.Election/Leader"},
    {"/election/observe", "v3electionpb.Election/Observe"},
    {"/election/resign", "v3electionpb.Election/Resign"},
};

CallInfo infoOf(const HttpRequest& request, const Method& method) {
    CallInfo info;
    info.method = &method;
    info.peer = request.peer;
    const std::string_view token = request.header("grpc-metadata-token");
    info.token = token.empty() ? request.header("authorization") : token;
    info.clientApiVersion = request.header("grpc-metadata-client-api-version");
    info.hasLeader = request.header("grpc-metadata-hasleader") == "true";
    return info;
}

struct ReadBody {
    std::vector<std::string> requests;
    base::Status status;  // the error of the first request that failed to parse
};

// Unary and server-streaming calls use only the first request. An empty body counts as an empty request.
ReadBody readBody(std::string_view body, const google::protobuf::Descriptor& type, MethodKind kind) {
    ReadBody out;
    JsonRequests requests(body);
    while (out.requests.empty() || kind == MethodKind::bidirectional) {
        auto next = requests.next(type);
        if (!next) {
            out.status = next.error();
            break;
        }
        if (!*next) break;
        out.requests.push_back(std::move(**next));
    }
    if (out.status.ok() && out.requests.empty() && kind != MethodKind::bidirectional) out.requests.emplace_back();
    return out;
}

}  // namespace

void Gateway::addTo(HttpRoutes& routes) {
    const auto& pool = *google::protobuf::DescriptorPool::generated_pool();
    for (const PathRow& row : kPaths) {
        const Method* method = m_context.methods.find(absl::StrCat("/", row.method));
        const auto* described = pool.FindMethodByName(absl::StrReplaceAll(row.method, {{"/", "."}}));
        if (method != nullptr && described != nullptr)
            m_routes[row.path] = {method, described->input_type(), described->output_type()};
    }
    for (const char* level : {"/v3/", "/v3beta/"})
        routes.add(level, {}, [this](const HttpExchangePtr& exchange) { serve(exchange); });
}

void Gateway::addWebSocketsTo(HttpRoutes& routes, const HttpPolicy& policy, std::size_t textBytesMax) {
    const auto upgrade = [this, &policy, textBytesMax](const HttpRequest& request, ProtocolHost& host) -> HttpTakeover {
        if (auto rejection = rejectWebSocket(policy, request)) return std::move(*rejection);
        if (auto rejection = rejectCertificate(request)) return std::move(*rejection);
        const GatewayRoute* route = routeOf(request);
        return openGatewayWebSocket(host, m_context, request,
                                    {route, route != nullptr ? infoOf(request, *route->method) : CallInfo(),
                                     textBytesMax, m_options.messageBytesMax});
    };
    for (const char* level : {"/v3/", "/v3beta/"}) routes.addTakeover("GET", level, upgrade, isWebSocketUpgrade);
}

std::optional<HttpResponse> Gateway::rejectCertificate(const HttpRequest& request) const {
    if (!m_options.clientCertAuth || !m_callers.checked() || request.peer->commonName.empty()) return std::nullopt;
    return HttpResponse::error(
        400, "CommonName of client sending a request against gateway will be ignored and not used as expected");
}

const GatewayRoute* Gateway::routeOf(const HttpRequest& request) const {
    // The path is not decoded, so "/v3%2Fx" gets here without a second slash.
    const std::string_view path = request.path();
    const auto found = m_routes.find(path.substr(std::min(path.find('/', 1), path.size())));
    return found == m_routes.end() ? nullptr : &found->second;
}

void Gateway::serve(const HttpExchangePtr& exchange) {
    const HttpRequest& request = exchange->request();
    if (auto rejection = rejectCertificate(request)) return exchange->respond(std::move(*rejection));
    const GatewayRoute* found = routeOf(request);
    if (found == nullptr) return exchange->respond(HttpResponse::error(404, "Not Found"));
    if (request.method != "POST") return exchange->respond(HttpResponse::error(405, "Method Not Allowed"));
    const GatewayRoute& route = *found;
    CallInfo info = infoOf(request, *route.method);
    if (const std::string_view given = request.header("grpc-timeout"); !given.empty()) {
        const std::optional<base::Nanoseconds> timeout = parseGrpcTimeout(given);
        if (!timeout)
            return exchange->respond(gatewayError(
                {StatusCode::invalidArgument, absl::StrCat("invalid grpc-timeout: ", std::string(given))}));
        info.deadline = m_context.edge.now() + *timeout;
    }
    call(route, exchange, std::move(info));
}

void Gateway::call(const GatewayRoute& route, const HttpExchangePtr& exchange, CallInfo info) {
    const auto read = [this, &route, exchange, info = std::move(info)] {
        const MethodKind kind = route.method->kind;
        auto body = std::make_shared<ReadBody>(readBody(exchange->request().body, *route.request, kind));
        const bool none = body->requests.empty() && !body->status.ok();
        if (none) {
            const bool stream = kind == MethodKind::bidirectional;
            return exchange->respond(
                gatewayError({stream ? StatusCode::unknown : StatusCode::invalidArgument, body->status.error().text}));
        }
        for (const std::string& each : body->requests) {
            if (const CallStatus size = checkMessageSize(each.size(), m_options.messageBytesMax); !size.ok())
                return exchange->respond(gatewayError(size));
        }
        m_context.onEdge([this, &route, exchange, info, body] {
            if (route.method->kind == MethodKind::unary)
                return GatewayCall::start(m_context, route, exchange, info, std::move(body->requests.front()));
            std::make_shared<GatewayStream>(m_context, route, exchange)->start(info, std::move(body->requests));
        });
    };
    m_context.convert(exchange->request().body.size(), read,
                      [exchange](const CallStatus& failure) { exchange->respond(gatewayError(failure)); });
}

}  // namespace raftarium::rpc
