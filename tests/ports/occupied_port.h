// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function plays another program that has taken a port on 127.0.0.1.
#pragma once

#include "cluster/control/fd.h"

#include <cstdint>
#include <netinet/in.h>
#include <sys/socket.h>

namespace raftarium::test {

// Returns the listening socket, or an empty one if the port is in use.
inline control::Fd occupyPort(std::uint16_t port) {
    control::Fd server(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const int on = 1;  // a free port may still have closed connections in TIME_WAIT
    ::setsockopt(server.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    const sockaddr_in address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
    if (::bind(server.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
        ::listen(server.get(), 1) != 0)
        return {};
    return server;
}

}  // namespace raftarium::test
