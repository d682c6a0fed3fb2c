// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/edge_server.h"

#include "cluster/common/base/other_users.h"
#include "cluster/server/rpc/edge/socket_owner.h"

#include <algorithm>
#include <chrono>
#include <format>
#include <set>
#include <thread>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {

struct EdgeServer::Port {
    Port(EdgePort given, const EdgeContext& served) : port(std::move(given)), context(served) {}

    EdgePort port;
    EdgeContext context;
    std::unique_ptr<Listener> listener;
    bool ownerOnly = false;
    std::set<uid_t> rejectedUsers;  // each is logged once
};

// Connections that have ended are destroyed after the turn: one of them may still stand in the list of its ends.
struct EdgeServer::Burial final : Task {
    explicit Burial(EdgeThread& thread) : edge(thread) {}
    void take(std::unique_ptr<Connection> connection) {
        if (dead.empty()) edge.atTurnEnd(*this);
        dead.push_back(std::move(connection));
    }
    void run() override {
        using Dead = std::vector<std::unique_ptr<Connection>>;
        edge.post([gone = std::make_shared<Dead>(std::exchange(dead, {}))] {});
    }

    EdgeThread& edge;
    std::vector<std::unique_ptr<Connection>> dead;
};

EdgeServer::EdgeServer(EdgeThread& edge, const MethodTable* methods, CallFigures* figures, const EdgeLimits& limits,
                       const Http1Options& http1, Log log)
    : m_edge(edge),
      m_methods(methods),
      m_figures(figures),
      m_limits(limits),
      m_http1(http1),
      m_log(std::move(log)),
      m_handshakes(limits.handshakeTimeout, m_log),
      m_burial(std::make_unique<Burial>(edge)) {}

EdgeServer::~EdgeServer() = default;

base::Status EdgeServer::open(const EdgePort& port, const ListenOptions& options) {
    EdgeContext context{.edge = m_edge, .limits = m_limits};
    context.opener = &m_opener;
    if (port.grpc) context.methods = m_methods;
    context.figures = m_figures;
    context.unaryCalls = &m_unaryCalls;
    context.streams = &m_streams;
    context.routes = port.routes;
    context.policy = port.policy;
    context.http1 = &m_http1;
    // "http://0.0.0.0:1,http://[::]:1" and the like name one address twice.
    std::vector<SocketAddress> own;
    for (const auto& each : m_ports)
        if (each->port.servesAs(port))
            own.insert(own.end(), each->listener->addresses().begin(), each->listener->addresses().end());
    auto listener = Listener::open(port.address, options, own);
    if (!listener) return base::Error{listener.error().code, port.flag + " " + port.url + ": " + listener.error().text};
    if (!port.address.isUnix() && port.address.port == 0 && m_log) {
        for (const SocketAddress& address : (*listener)->addresses())
            m_log(port.flag + " " + port.url + ": listening on " + address.text());
    }
    m_ports.push_back(std::make_unique<Port>(port, context));
    m_ports.back()->listener = std::move(*listener);
    m_ports.back()->ownerOnly = options.ownerOnly && !port.address.isUnix();
    return {};
}

const SocketAddress& EdgeServer::address() const { return m_ports.front()->listener->addresses().front(); }

void EdgeServer::begin() {
    const bool tls = std::any_of(m_ports.begin(), m_ports.end(), [](const auto& each) { return each->port.tls; });
    if (tls) m_handshakes.start();
    m_begun = true;
    m_edge.runAndWait([this] {
        for (const auto& port : m_ports) {
            port->listener->begin(m_edge, [this, &served = *port](int socket, std::string address) {
                accepted(served, socket, std::move(address));
            });
        }
    });
}

void EdgeServer::accepted(Port& port, int socket, std::string address) {
    if (port.ownerOnly) {
        const base::Result<uid_t> user = userAtOtherEnd(socket);
        if (!user || (*user != geteuid() && *user != 0)) {
            close(socket);
            if (user && port.rejectedUsers.insert(*user).second && m_log)
                m_log(std::format(
                    "{}: rejected a connection from user {}; start the cluster with {}=1 to serve other users",
                    port.port.url, *user, base::kAllowOtherUsersVariable));
            return;
        }
    }
    if (port.port.tls == nullptr) {
        Handshakes::Client client;
        client.socket = socket;
        client.address = std::move(address);
        return serve(port, std::move(client));
    }
    const Handshakes::Terms terms{*port.port.tls, port.port.plain, port.port.certifiedAddresses};
    m_handshakes.begin(socket, std::move(address), terms, [this, &port](Handshakes::Client client) {
        const auto ready = std::make_shared<Handshakes::Client>(std::move(client));
        m_edge.post([this, &port, ready] { serve(port, std::move(*ready)); });
    });
}

void EdgeServer::serve(Port& port, Handshakes::Client client) {
    if (m_ending.load(std::memory_order_relaxed)) {
        close(client.socket);
        return;
    }
    if (m_limits.maxConnections != 0 && m_open.size() >= m_limits.maxConnections) evictConnection();
    auto peer = std::make_shared<PeerInfo>();
    peer->address = std::move(client.address);
    peer->tls = client.ssl != nullptr;
    peer->commonName = std::move(client.commonName);
    auto made = std::make_unique<Connection>(port.context, *this, client.socket, std::move(client.ssl), std::move(peer),
                                             client.http2);
    Connection& connection = *made;
    m_open.emplace(&connection, std::move(made));
    connection.begin();
}

// Rejecting the newcomer instead would let one client lock out all others.
void EdgeServer::evictConnection() {
    struct Client {
        std::size_t connections = 0;
        Connection* leastActive = nullptr;
    };
    std::unordered_map<std::string_view, Client> byAddress;
    for (const auto& [connection, owner] : m_open) {
        const std::string_view address = connection->peer()->address;
        Client& client = byAddress[address.substr(0, address.rfind(':'))];
        if (++client.connections == 1 || connection->lastActivity() < client.leastActive->lastActivity())
            client.leastActive = connection;
    }
    std::ranges::max_element(byAddress, {}, [](const auto& each) {
        return each.second.connections;
    })->second.leastActive->end();
}

void EdgeServer::ended(Connection& connection) {
    const auto found = m_open.find(&connection);
    m_burial->take(std::move(found->second));
    m_open.erase(found);
}

namespace {

// Looks again until it is so; false if it is not within this time.
template <typename Condition>
bool awaited(base::Nanoseconds within, Condition condition) {
    const auto giveUp = std::chrono::steady_clock::now() + std::chrono::nanoseconds(within);
    while (!condition()) {
        if (std::chrono::steady_clock::now() > giveUp) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
}

}  // namespace

void EdgeServer::drain(base::Nanoseconds grace) {
    if (!m_begun || m_ending.exchange(true)) return;
    m_edge.runAndWait([this] {
        for (const auto& port : m_ports) port->listener->end();
        std::vector<Connection*> open;
        for (const auto& [connection, owner] : m_open) open.push_back(connection);
        for (Connection* connection : open) connection->drain();
    });
    m_handshakes.stop();
    awaited(grace, [this] {
        bool none = false;
        m_edge.runAndWait([&] { none = m_open.empty(); });
        return none;
    });
}

bool EdgeServer::end(base::Nanoseconds within) {
    if (!m_begun) return true;
    drain(0);
    m_edge.runAndWait([this] {
        std::vector<Connection*> open;
        for (const auto& [connection, owner] : m_open) open.push_back(connection);
        for (Connection* connection : open) connection->end();
    });
    // Handlers whose clients have left still use the calls.
    if (!awaited(within, [this] { return m_unaryCalls.live() == 0 && m_streams.live() == 0; })) return false;
    m_begun = false;
    return true;
}

}  // namespace raftarium::rpc
