// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The sockets that listen for one URL.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/base/url.h"
#include "cluster/server/rpc/edge/socket_address.h"

#include <vector>

namespace raftarium::rpc {

struct ListenOptions {
    bool reusePort = false;     // --socket-reuse-port
    bool reuseAddress = false;  // --socket-reuse-address
    bool ownerOnly = false;     // --owner-only
};

struct ListenSocket {
    int socket = -1;  // non-blocking; the receiver's
    SocketAddress address;
};

// One for each address that the host stands for: http://localhost:1 listens on 127.0.0.1 and ::1, and 0.0.0.0 and [::]
// are every address of both families, as in Go. What this machine does not have, such as IPv6, is left out. All others
// must be free, or clients would reach another program by the same name. An address that `own` covers is left out, too.
// Errors name the address if there are several.
base::Result<std::vector<ListenSocket>> listenOn(const base::Url& url, const ListenOptions& options,
                                                 const std::vector<SocketAddress>& own = {});

// Each connection needs a descriptor, so a server soon reaches the usual soft limit of 1024.
void raiseFileLimit();

}  // namespace raftarium::rpc
