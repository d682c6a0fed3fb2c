// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An address of a socket, as the system takes it: of IPv4, IPv6 or a path.
#pragma once

#include "cluster/common/base/result.h"

#include <optional>
#include <string>
#include <sys/socket.h>

namespace raftarium::rpc {

struct SocketAddress {
    sockaddr_storage bytes = {};
    socklen_t length = 0;

    // "127.0.0.1", "::1", "fe80::1%eth0"; nothing for a name.
    static std::optional<SocketAddress> ofIp(const std::string& address, int port);
    static base::Result<SocketAddress> ofPath(const std::string& path);

    const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&bytes); }
    int family() const { return bytes.ss_family; }
    int port() const;
    std::string ip() const;    // "127.0.0.1", "::1"; empty for a path
    std::string text() const;  // "127.0.0.1:2380", "[::1]:2380"; "@" for a path
    // Every address of this machine, of its family.
    bool isAny() const;
};

}  // namespace raftarium::rpc
