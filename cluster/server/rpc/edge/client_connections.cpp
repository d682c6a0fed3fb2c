// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/client_connections.h"

#include "cluster/common/base/check.h"

#include <unistd.h>
#include <utility>

namespace raftarium::rpc {

ClientConnections::ClientConnections(EdgeThread& edge, Dialer& dialer)
    : m_edge(edge), m_dialer(dialer), m_context{.edge = edge, .limits = {}} {}

ClientConnections::~ClientConnections() { RAFTARIUM_CHECK(m_open.empty()); }

void ClientConnections::open(const std::string& url, base::Nanoseconds within, Connection::MakeProtocol make,
                             Failed failed) {
    using Outcome = base::Result<Dialer::Dialed>;
    m_dialer.dial(url, within, [this, make = std::move(make), failed = std::move(failed)](Outcome outcome) {
        m_edge.post([this, make, failed, dialed = std::make_shared<Outcome>(std::move(outcome))] {
            if (!*dialed) return failed(dialed->error().text);
            if (m_ending) {
                (*dialed)->ssl.reset();
                close((*dialed)->socket);
                return failed("this member is shutting down");
            }
            auto peer = std::make_shared<PeerInfo>();
            peer->tls = (*dialed)->ssl != nullptr;
            auto made = std::make_unique<Connection>(m_context, *this, (*dialed)->socket, std::move((*dialed)->ssl),
                                                     std::move(peer), false);
            Connection& connection = *made;
            m_open.emplace(&connection, std::move(made));
            connection.begin(make);
        });
    });
}

void ClientConnections::end() {
    m_ending = true;
    std::vector<Connection*> open;
    for (const auto& [connection, owner] : m_open) open.push_back(connection);
    for (Connection* connection : open) connection->end();
}

void ClientConnections::ended(Connection& connection) {
    const auto found = m_open.find(&connection);
    if (m_dead.empty()) m_edge.atTurnEnd(*this);
    m_dead.push_back(std::move(found->second));
    m_open.erase(found);
}

// One of them may still stand in the list of this turn's ends.
void ClientConnections::run() {
    using Dead = std::vector<std::unique_ptr<Connection>>;
    m_edge.post([gone = std::make_shared<Dead>(std::exchange(m_dead, {}))] {});
}

}  // namespace raftarium::rpc
