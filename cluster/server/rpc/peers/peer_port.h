// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Everything between this member and the others: the listeners of --listen-peer-urls with their TLS, what they answer,
// and the transport that calls the others. All functions: any thread but the edge's, in this order.
#pragma once

#include "cluster/server/rpc/client_port.h"
#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/server/rpc/peers/peer_routes.h"
#include "cluster/server/rpc/peers/peer_transport.h"
#include "cluster/server/rpc/peers/store_checks.h"

#include <memory>
#include <optional>

namespace raftarium::rpc {

class PeerPort {
public:
    // All must outlive it.
    PeerPort(const ApiContext& context, PeerTransport& transport, const LeaderCalls& leaderCalls, EdgeThread& edge,
             EdgeServer::Log log)
        : m_context(context),
          m_transport(transport),
          m_edge(edge),
          m_log(std::move(log)),
          m_routes(context, transport, leaderCalls),
          m_checks(context.node(), context.config(), transport, edge) {}

    // Opens the listeners, and streams to the others. Errors name the flag, the URL or the file. The edge runs.
    // `clients`: calls of clients, which etcd serves here, too, since 3.5.
    base::Status start(const ClientPort::Calls& clients);
    // False: a handler did not end in time. It would use objects that are to be destroyed.
    [[nodiscard]] bool end(base::Nanoseconds within);

private:
    const ApiContext& m_context;
    PeerTransport& m_transport;
    EdgeThread& m_edge;
    EdgeServer::Log m_log;
    PeerRoutes m_routes;
    StoreChecks m_checks;
    HttpRoutes m_httpRoutes;
    const HttpPolicy m_policy{};
    std::optional<EdgeServer> m_server;
};

// The two sides of TLS between members; both null if no peer URL needs it. With `log` for what happens later.
struct PeerTls {
    std::shared_ptr<tls::ServerContext> server;
    std::shared_ptr<tls::ClientContext> client;
};
base::Result<PeerTls> peerTls(const node::Config& config, const EdgeServer::Log& log);
// The errors of the files of --peer-cert-file and the others, without making anything.
base::Status checkPeerTls(const node::Config& config);

}  // namespace raftarium::rpc
