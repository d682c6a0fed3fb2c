// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Opens connections to other members, on a thread of its own: a TLS handshake costs a thousand times what a message
// costs. A name may have several addresses: all are tried (address_race.h), and none is looked up on this thread
// (name_lookups.h).
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/common/base/url.h"
#include "cluster/common/tls/client_context.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/name_lookups.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

namespace raftarium::rpc {

class Dialer {
public:
    struct Dialed {
        int socket = -1;  // non-blocking; the receiver's
        tls::SslPtr ssl;  // null without TLS
    };
    using Done = std::function<void(base::Result<Dialed>)>;

    // `tls` may be null: then https URLs cannot be reached. `addresses` looks up a name.
    explicit Dialer(std::shared_ptr<tls::ClientContext> tls, NameLookups::Ask addresses = addressesOf);
    ~Dialer();

    void start();
    void stop();  // what has not ended is given up, and its `done` never runs
    // Any thread, between start() and stop(). `done` runs on the dialer's thread, once.
    void dial(const std::string& url, base::Nanoseconds within, Done done);

private:
    class Attempt;
    void ended(Attempt& attempt);

    const std::shared_ptr<tls::ClientContext> m_tls;
    const NameLookups::Ask m_addresses;
    EdgeThread m_thread{"dialer"};
    std::optional<NameLookups> m_lookups;  // while it runs
    std::unordered_map<Attempt*, std::unique_ptr<Attempt>> m_open;
    bool m_started = false;
};

}  // namespace raftarium::rpc
