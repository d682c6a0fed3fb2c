// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/client_port.h"

#include "cluster/server/rpc/api/auth_service.h"
#include "cluster/server/rpc/api/cluster_service.h"
#include "cluster/server/rpc/api/election_service.h"
#include "cluster/server/rpc/api/health_service.h"
#include "cluster/server/rpc/api/kv_service.h"
#include "cluster/server/rpc/api/leader_watch.h"
#include "cluster/server/rpc/api/lease_service.h"
#include "cluster/server/rpc/api/lock_service.h"
#include "cluster/server/rpc/api/maintenance_service.h"
#include "cluster/server/rpc/api/reflection_service.h"
#include "cluster/server/rpc/api/watch_service.h"
#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/server/rpc/edge/listen_ports.h"
#include "cluster/server/rpc/http/gateway.h"
#include "cluster/server/rpc/http/http_endpoints.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <thread>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kReceiveOverheadBytes = 512 << 10;  // above max-request-bytes, as in etcd

EdgeLimits limitsOf(const node::Config& config) {
    EdgeLimits limits;
    limits.receiveMessageBytesMax = config.maxRequestBytes + kReceiveOverheadBytes;
    limits.concurrentStreamsMax = config.maxConcurrentStreams;
    limits.keepaliveMinTime = config.keepaliveMinTimeNs;
    limits.keepaliveInterval = config.keepaliveIntervalNs;
    limits.keepaliveTimeout = config.keepaliveTimeoutNs;
    return limits;
}

// A message in JSON, with its bytes in base64, and some space.
Http1Options httpOptionsOf(const EdgeLimits& limits) {
    Http1Options options;
    options.maxBodyBytes = std::max(options.maxBodyBytes, 2 * limits.receiveMessageBytesMax);
    return options;
}

}  // namespace

struct ClientPort::Parts {
    Parts(const ApiContext& api, Forwarder& forwarder, EdgeThread& thread, Log writes)
        : context(api),
          log(std::move(writes)),
          edge(thread),
          leaderCalls(api, forwarder, edge),
          kv(api, edge),
          watch(api),
          lease(api, leaderCalls),
          cluster(api, leaderCalls),
          maintenance(api),
          auth(api) {}

    const ApiContext& context;
    Log log;
    EdgeThread& edge;
    MethodTable methods;
    HttpRoutes clientRoutes, metricsRoutes;
    HttpPolicy clientPolicy, metricsPolicy;
    LeaderCalls leaderCalls;
    KvService kv;
    WatchService watch;
    LeaseService lease;
    ClusterService cluster;
    MaintenanceService maintenance;
    AuthService auth;
    std::optional<CallFigures> figures;
    std::optional<HttpEndpoints> http;
    std::optional<Gateway> gateway;
    std::optional<EdgeServer> server;
    std::optional<LeaderWatch> leaderWatch;
};

ClientPort::ClientPort(const ApiContext& context, Forwarder& forwarder, EdgeThread& edge, Log log)
    : m_parts(std::make_unique<Parts>(context, forwarder, edge, std::move(log))) {
    Parts& p = *m_parts;
    p.methods.setGate([&context](const Method& method, const CallInfo& info) { return context.admit(method, info); });
    p.methods.setRunner([&context](UnaryCall& call) { context.run(call); });
    p.kv.registerMethods(p.methods);
    p.watch.registerMethods(p.methods);
    p.lease.registerMethods(p.methods);
    p.cluster.registerMethods(p.methods);
    p.maintenance.registerMethods(p.methods);
    p.auth.registerMethods(p.methods);
    registerLockMethods(p.methods, p.edge);
    registerElectionMethods(p.methods, p.edge);
    registerHealthMethods(p.methods);
    registerReflectionMethods(p.methods);
    p.figures.emplace(p.methods, context.config().extensiveMetrics);
}

ClientPort::~ClientPort() = default;

LeaderCalls& ClientPort::leaderCalls() { return m_parts->leaderCalls; }

ClientPort::Calls ClientPort::calls() {
    return {&m_parts->methods, &*m_parts->figures, limitsOf(m_parts->context.config())};
}

base::Status ClientPort::start() {
    Parts& p = *m_parts;
    const node::Config& config = p.context.config();
    p.http.emplace(p.context.node(), config, &*p.figures);
    p.http->addClientRoutes(p.clientRoutes);
    p.http->addMetricsRoutes(p.metricsRoutes);
    p.clientPolicy = {config.corsOrigins, config.hostWhitelist};
    const EdgeLimits limits = limitsOf(config);
    p.gateway.emplace(p.edge, p.methods, &*p.figures, p.context.callers(),
                      Gateway::Options{limits.receiveMessageBytesMax, config.clientTls.clientCertAuth});
    if (config.grpcGateway) {
        p.gateway->addTo(p.clientRoutes);
        p.gateway->addWebSocketsTo(p.clientRoutes, p.clientPolicy, httpOptionsOf(limits).maxBodyBytes);
    }

    p.server.emplace(p.edge, &p.methods, &*p.figures, limits, httpOptionsOf(limits), p.log);
    auto ports = listenPorts(config, {&p.clientRoutes, &p.clientPolicy}, {&p.metricsRoutes, &p.metricsPolicy}, p.log);
    if (!ports) return ports.error();
    for (const EdgePort& port : *ports) {
        if (auto opened = p.server->open(port, {config.socketReusePort, config.socketReuseAddress, config.ownerOnly});
            !opened)
            return opened;
    }
    p.leaderWatch.emplace(
        p.context, [&p](const std::function<void(StreamCall&)>& work) { p.server->forEachStream(work); }, p.edge);
    p.edge.runAndWait([&p] { p.leaderWatch->start(); });
    p.server->begin();
    return {};
}

void ClientPort::stop(base::Nanoseconds grace) {
    Parts& p = *m_parts;
    p.edge.runAndWait([&] {
        p.watch.finishAll();
        p.lease.finishAll();
        p.leaderCalls.stop();
    });
    p.server->drain(grace);
}

bool ClientPort::end(base::Nanoseconds within) {
    Parts& p = *m_parts;
    p.kv.stop();
    p.maintenance.stop();
    p.auth.stop();
    if (p.http) p.http->stop();
    if (p.gateway) p.gateway->stop();
    if (!p.server) return true;
    const base::Nanoseconds giveUp = monotonicNow() + within;
    bool ended = p.server->end(within);
    // Calls whose clients have left, and which another member has not given back yet.
    while (ended && (p.leaderCalls.live() > 0 || p.gateway->live() > 0)) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
        ended = monotonicNow() < giveUp;
    }
    p.edge.runAndWait([&] { p.leaderWatch.reset(); });
    return ended;
}

}  // namespace raftarium::rpc
