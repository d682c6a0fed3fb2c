// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An AdminServer serves telemetry, and any other methods that its owner adds, on a private Unix socket. It has its own
// edge thread, so that a subscriber never takes time from clients or peers.
#pragma once

#include "cluster/server/rpc/admin/telemetry_service.h"
#include "cluster/server/rpc/edge/edge_server.h"

#include <string>

namespace raftarium::rpc {

class AdminServer {
public:
    // `source` must outlive the server. If start() succeeds, end() must return true before the server is destroyed.
    AdminServer(TelemetrySource& source, EdgeServer::Log log);

    MethodTable& methods() { return m_methods; }  // add methods before start()
    // Errors name the flag. Call this and end() on any thread except the server's own.
    base::Status start(const std::string& path);
    // Sends the remaining events to the subscribers and ends all calls. Returns false if a handler did not finish in
    // time, in which case it may still use the server. Slow subscribers get `subscriberGrace` of extra time.
    [[nodiscard]] bool end(base::Nanoseconds within, base::Nanoseconds subscriberGrace = 0);

private:
    EdgeThread m_edge{"admin"};
    TelemetryService m_telemetry;
    MethodTable m_methods;
    EdgeServer m_server;
    bool m_started = false;
};

}  // namespace raftarium::rpc
