// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The ports of a member: their listeners and all connections. gRPC calls go to the table of methods, other requests to
// routes of HTTP.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/rpc/edge/connection.h"
#include "cluster/server/rpc/edge/edge_context.h"
#include "cluster/server/rpc/edge/grpc_stream.h"
#include "cluster/server/rpc/edge/grpc_unary.h"
#include "cluster/server/rpc/edge/handshakes.h"
#include "cluster/server/rpc/edge/http1_session.h"
#include "cluster/server/rpc/edge/http_policy.h"
#include "cluster/server/rpc/edge/listener.h"
#include "cluster/server/rpc/edge/request_opener.h"

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

namespace raftarium::rpc {

// One address to listen on, and what is served there.
struct EdgePort {
    std::string flag;  // for errors: "--listen-client-urls"
    std::string url;
    base::Url address;
    bool plain = true;                        // connections without TLS are served
    std::shared_ptr<tls::ServerContext> tls;  // connections with TLS are served, unless null
    bool certifiedAddresses = false;          // clients' certificates must be for where they are (certified_address.h)
    bool grpc = true;
    const HttpRoutes* routes = nullptr;  // null: no HTTP
    const HttpPolicy* policy = nullptr;  // with routes

    // Returns a port that serves only HTTP, without TLS. `served` and `rules` must outlive the server.
    static EdgePort plainHttp(const std::string& name, const base::Url& where, const HttpRoutes& served,
                              const HttpPolicy& rules) {
        return {.flag = name,
                .url = where.address(),
                .address = where,
                .tls = nullptr,
                .grpc = false,
                .routes = &served,
                .policy = &rules};
    }

    // The same clients get the same.
    bool servesAs(const EdgePort& other) const {
        return flag == other.flag && plain == other.plain && tls == other.tls;
    }
};

class EdgeServer final : public Connection::Owner {
public:
    using Log = std::function<void(const std::string&)>;  // any thread
    // `methods` and `figures` may be null, if no port serves gRPC. All must outlive the server.
    EdgeServer(EdgeThread& edge, const MethodTable* methods, CallFigures* figures, const EdgeLimits& limits,
               const Http1Options& http1, Log log);
    ~EdgeServer() override;  // end() must have been called if begin() was

    // Opens the sockets of a port. Errors name the flag and the URL. Any thread, before begin().
    base::Status open(const EdgePort& port, const ListenOptions& options);
    const SocketAddress& address() const;  // the first that was opened, with the port that the system chose for 0
    void begin();                          // clients are served; any thread

    // Accepts no more, and ends every connection when its calls have ended. Waits for that, up to `grace`. Any thread
    // but the edge's.
    void drain(base::Nanoseconds grace);
    // Ends all connections; true when no handler works any more, within this time. Any thread but the edge's.
    bool end(base::Nanoseconds within);

    void forEachStream(const std::function<void(StreamCall&)>& work) { m_streams.forEach(work); }  // edge thread
    std::size_t connections() const { return m_open.size(); }                                      // edge thread

private:
    struct Port;
    struct Burial;
    void accepted(Port& port, int socket, std::string address);
    void serve(Port& port, Handshakes::Client client);
    void ended(Connection& connection) override;
    void evictConnection();

    EdgeThread& m_edge;
    const MethodTable* m_methods;
    CallFigures* m_figures;
    const EdgeLimits m_limits;
    const Http1Options m_http1;
    Log m_log;
    RequestOpener m_opener;
    GrpcUnaryPool m_unaryCalls;
    GrpcStreamList m_streams;
    std::vector<std::unique_ptr<Port>> m_ports;
    Handshakes m_handshakes;
    std::unordered_map<Connection*, std::unique_ptr<Connection>> m_open;
    std::unique_ptr<Burial> m_burial;
    std::atomic<bool> m_ending{false};
    bool m_begun = false;
};

}  // namespace raftarium::rpc
