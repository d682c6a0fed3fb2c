// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProxyOptions describe one proxy and the member behind it. They correspond to the flags of `raftariumctl proxy`.
#pragma once

#include "cluster/common/tls/settings.h"
#include "cluster/control/evidence/node_observer.h"

#include <string>

namespace raftarium::proxy {

struct ProxyOptions {
    evidence::ObservedNode node;  // the proxy sets the incarnation
    std::string listenUrl;        // the peer URL that the member advertises
    std::string targetUrl;        // where the member really listens for peers
    std::string adminSocket;
    std::string notesDirectory;  // empty if no other member has a proxy
    tls::Settings peerTls;       // the member's own peer certificate, which is used on both sides
    bool ownerOnly = false;      // see rpc::ListenOptions
};

}  // namespace raftarium::proxy
