// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/node_servers.h"

#include "cluster/server/rpc/admin/admin_port.h"
#include "cluster/server/rpc/admin/admin_socket.h"
#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/client_port.h"
#include "cluster/server/rpc/edge/listen_check.h"
#include "cluster/server/rpc/peers/peer_port.h"
#include "cluster/server/rpc/service_manager.h"

namespace raftarium::rpc {

struct NodeServers::Parts {
    Parts(node::Node& node, PeerTransport& peerTransport, const node::Config& config)
        : context(node, config),
          clients(context, peerTransport, edge, [&node](const std::string& line) { node.warn(line); }),
          peers(context, peerTransport, clients.leaderCalls(), edge,
                [&node](const std::string& line) { node.warn(line); }),
          admin(context, [&node](const std::string& line) { node.warn(line); }) {}

    // Raft loop: tells the service manager, once, that clients are served.
    void tellWhenReady() {
        if (toldReady || !context.node().status().ready) return;
        toldReady = true;
        if (const base::Status told = notifyServiceManager("READY=1"); !told) context.node().warn(told.error().text);
    }

    EdgeThread edge{"edge"};
    ApiContext context;
    ClientPort clients;
    PeerPort peers;
    AdminPort admin;

    bool toldReady = false;  // the raft loop's own
    bool clientsServed = false;
};

NodeServers::NodeServers(node::Node& node, PeerTransport& transport, const node::Config& config)
    : m_parts(std::make_unique<Parts>(node, transport, config)) {}

NodeServers::~NodeServers() = default;

base::Status NodeServers::start() {
    Parts& p = *m_parts;
    const node::Config& config = p.context.config();
    if (!p.context.usable()) return p.context.usable();

    p.edge.start();
    if (base::Status started = p.peers.start(p.clients.calls()); !started) return started;

    if (!config.adminSocket.empty()) {
        if (base::Status started = p.admin.start(config.adminSocket); !started) return started;
    }

    if (base::Status started = p.clients.start(); !started) return started;
    p.clientsServed = true;
    p.context.node().afterSteps([&p] {
        p.clients.stepEnded();
        p.tellWhenReady();
    });
    return {};
}

node::LoopThread& NodeServers::loopThread() { return m_parts->edge; }

void NodeServers::stopClients(base::Nanoseconds grace) {
    if (m_parts->clientsServed) m_parts->clients.stop(grace);
}

bool NodeServers::end(base::Nanoseconds within) {
    Parts& p = *m_parts;
    bool ended = p.clients.end(within);
    ended = p.peers.end(within) && ended;
    ended = p.admin.end(within) && ended;
    if (ended) p.edge.stop();
    return ended;
}

base::Status checkListeners(const node::Config& config) {
    for (const std::string& url : config.listenPeerUrls)
        if (base::Status free = checkListenable("--listen-peer-urls", url, config.peerTls, config.socketReusePort);
            !free)
            return free;
    if (base::Status usable = checkPeerTls(config); !usable) return usable;
    if (auto tokens = SignedTokens::fromFlag(config.authToken); !tokens) return tokens.error();
    if (base::Status free = checkClientListeners(config); !free) return free;
    if (!config.adminSocket.empty()) return prepareAdminSocket(config.adminSocket);
    return {};
}

}  // namespace raftarium::rpc
