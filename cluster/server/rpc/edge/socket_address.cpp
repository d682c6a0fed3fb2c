// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/socket_address.h"

#include <cstring>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/un.h>

namespace raftarium::rpc {

std::optional<SocketAddress> SocketAddress::ofIp(const std::string& address, int port) {
    addrinfo hints = {};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
    addrinfo* found = nullptr;
    if (getaddrinfo(address.c_str(), std::to_string(port).c_str(), &hints, &found) != 0) return std::nullopt;
    SocketAddress out;
    std::memcpy(&out.bytes, found->ai_addr, found->ai_addrlen);
    out.length = found->ai_addrlen;
    freeaddrinfo(found);
    return out;
}

base::Result<SocketAddress> SocketAddress::ofPath(const std::string& path) {
    SocketAddress out;
    auto& local = reinterpret_cast<sockaddr_un&>(out.bytes);
    if (path.size() >= sizeof local.sun_path)
        return base::Error{base::Errc::invalidArgument, "the socket path must be at most 107 characters long"};
    local.sun_family = AF_UNIX;
    std::memcpy(local.sun_path, path.data(), path.size());
    out.length = sizeof local;
    return out;
}

int SocketAddress::port() const {
    if (family() == AF_INET) return ntohs(reinterpret_cast<const sockaddr_in&>(bytes).sin_port);
    if (family() == AF_INET6) return ntohs(reinterpret_cast<const sockaddr_in6&>(bytes).sin6_port);
    return 0;
}

std::string SocketAddress::ip() const {
    if (family() != AF_INET && family() != AF_INET6) return {};
    char host[NI_MAXHOST] = {};
    getnameinfo(get(), length, host, sizeof host, nullptr, 0, NI_NUMERICHOST);
    return host;
}

std::string SocketAddress::text() const {
    const std::string host = ip();
    if (host.empty()) return "@";
    return (family() == AF_INET6 ? "[" + host + "]" : host) + ":" + std::to_string(port());
}

bool SocketAddress::isAny() const {
    if (family() == AF_INET) return reinterpret_cast<const sockaddr_in&>(bytes).sin_addr.s_addr == htonl(INADDR_ANY);
    return family() == AF_INET6 && IN6_IS_ADDR_UNSPECIFIED(&reinterpret_cast<const sockaddr_in6&>(bytes).sin6_addr);
}

}  // namespace raftarium::rpc
