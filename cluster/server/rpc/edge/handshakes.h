// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TLS handshakes, on a thread of their own: they cost a thousand times what a call costs. A handshake that takes too
// long is given up.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/tls/server_context.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/name_lookups.h"
#include "cluster/server/rpc/edge/rejection_log.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

namespace raftarium::rpc {

class Handshakes {
public:
    // What came of a client. `ssl` is null if it speaks without TLS, where that is allowed.
    struct Client {
        int socket = -1;
        std::string address;
        tls::SslPtr ssl;
        std::string commonName;
        bool http2 = false;
    };
    using Done = std::function<void(Client)>;             // on the thread of handshakes
    using Log = std::function<void(const std::string&)>;  // why a client was refused; likewise

    explicit Handshakes(base::Nanoseconds timeout, Log log);
    ~Handshakes();

    void start();
    void stop();  // closes what has not ended
    struct Terms {
        tls::ServerContext& context;
        bool plainToo = false;            // the first byte tells whether the client speaks TLS
        bool certifiedAddresses = false;  // its certificate must be for where it is
    };
    // Any thread. The socket belongs to it until `done`.
    void begin(int socket, std::string address, const Terms& terms, Done done);

private:
    class Handshake;
    void scheduleSummary();
    void ended(Handshake& handshake);

    const base::Nanoseconds m_timeout;
    RejectionLog m_log;
    EdgeThread m_thread{"handshakes"};
    EdgeTimer m_summaryTimer{m_thread};
    std::optional<NameLookups> m_addresses, m_names;  // while it runs
    std::unordered_map<Handshake*, std::unique_ptr<Handshake>> m_open;
    bool m_started = false;
};

}  // namespace raftarium::rpc
