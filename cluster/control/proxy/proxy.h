// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Proxy listens on a member's advertised peer URL and relays the traffic to the member, which listens elsewhere. It
// injects link faults, feeds a NodeObserver, and serves the same telemetry and control services as a Raftarium node.
// message_router.h explains how the proxies of a cluster work together.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/proxy/proxy_options.h"

#include <functional>
#include <memory>
#include <string>

namespace raftarium::proxy {

class Proxy {
public:
    using MakeObserver = std::function<std::unique_ptr<evidence::NodeObserver>(const evidence::ObservedNode&,
                                                                               evidence::NodeObserver::Host)>;
    using Log = std::function<void(const std::string&)>;  // called on any thread

    // Starts listening. The member need not be listening yet. Errors name the flag.
    static base::Result<std::unique_ptr<Proxy>> start(ProxyOptions options, const MakeObserver& makeObserver, Log log);
    // Closes the peer port, lets the observer finish, and ends the telemetry streams after their last events.
    ~Proxy();

private:
    class Parts;
    explicit Proxy(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::proxy
