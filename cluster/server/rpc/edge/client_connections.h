// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Connections that this member opened to others. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/connection.h"
#include "cluster/server/rpc/edge/dialer.h"

#include <functional>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

namespace raftarium::rpc {

class ClientConnections final : public Connection::Owner, Task {
public:
    // Both must outlive it. The dialer must have stopped, and end() been called, before it is destroyed.
    ClientConnections(EdgeThread& edge, Dialer& dialer);
    ~ClientConnections() override;

    // Opens a connection, on which the protocol of `make` speaks. `failed` runs instead if it cannot be opened within
    // the time, or after end(). One of the two runs, later than this returns, unless the dialer is stopped before.
    using Failed = std::function<void(const std::string& why)>;
    void open(const std::string& url, base::Nanoseconds within, Connection::MakeProtocol make, Failed failed);
    void end();  // all at once; none is opened any more

    EdgeThread& edge() { return m_edge; }

private:
    void ended(Connection& connection) override;
    void run() override;  // at the end of a turn

    EdgeThread& m_edge;
    Dialer& m_dialer;
    EdgeContext m_context;
    std::unordered_map<Connection*, std::unique_ptr<Connection>> m_open;
    std::vector<std::unique_ptr<Connection>> m_dead;
    bool m_ending = false;
};

}  // namespace raftarium::rpc
