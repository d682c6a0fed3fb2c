// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/socket_address.h"

#include "cluster/control/fd.h"

#include <algorithm>
#include <arpa/inet.h>
#include <cerrno>
#include <cstring>
#include <memory>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>

namespace raftarium::control {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

const in_addr& v4(const SocketAddress& address) { return reinterpret_cast<const sockaddr_in&>(address.bytes).sin_addr; }
const in6_addr& v6(const SocketAddress& address) {
    return reinterpret_cast<const sockaddr_in6&>(address.bytes).sin6_addr;
}

// 0, or the reason as errno.
int connectTo(const SocketAddress& address, milliseconds within) {
    const Fd socket(::socket(address.bytes.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!socket) return errno;
    if (::connect(socket.get(), address.get(), address.size) == 0) return 0;
    if (errno != EINPROGRESS) return errno;
    pollfd polled{socket.get(), POLLOUT, 0};
    if (::poll(&polled, 1, static_cast<int>(std::max<std::int64_t>(within.count(), 0))) <= 0) return ETIMEDOUT;
    int error = 0;
    socklen_t size = sizeof error;
    return ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

}  // namespace

std::string SocketAddress::host() const {
    char text[INET6_ADDRSTRLEN] = "";
    const void* const from =
        bytes.ss_family == AF_INET6 ? static_cast<const void*>(&v6(*this)) : static_cast<const void*>(&v4(*this));
    ::inet_ntop(bytes.ss_family, from, text, sizeof text);
    return text;
}

std::vector<SocketAddress> resolve(const std::string& host, std::uint16_t port) {
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found) != 0) return {};
    const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> kept(found, &::freeaddrinfo);
    std::vector<SocketAddress> out;
    for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
        SocketAddress address;
        std::memcpy(&address.bytes, each->ai_addr, each->ai_addrlen);
        address.size = each->ai_addrlen;
        out.push_back(address);
    }
    return out;
}

AddressKind kindOf(const std::string& host) {
    const std::vector<SocketAddress> found = resolve(host, 0);
    const auto all = [&](auto ipv4, auto ipv6) {
        return !found.empty() && std::all_of(found.begin(), found.end(), [&](const SocketAddress& each) {
            return each.bytes.ss_family == AF_INET6 ? ipv6(v6(each)) : ipv4(ntohl(v4(each).s_addr));
        });
    };
    if (all([](std::uint32_t ip) { return ip == INADDR_ANY; },
            [](const in6_addr& ip) { return IN6_IS_ADDR_UNSPECIFIED(&ip); }))
        return AddressKind::any;
    if (all([](std::uint32_t ip) { return ip >> 24 == IN_LOOPBACKNET; },
            [](const in6_addr& ip) { return IN6_IS_ADDR_LOOPBACK(&ip); }))
        return AddressKind::loopback;
    return AddressKind::other;
}

bool isHere(const std::string& host) {
    const std::vector<SocketAddress> found = resolve(host, 0);
    return std::any_of(found.begin(), found.end(), [](const SocketAddress& each) {
        const Fd socket(::socket(each.bytes.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
        return socket && ::bind(socket.get(), each.get(), each.size) == 0;
    });
}

Unreached tryToReach(const std::string& host, std::uint16_t port, milliseconds within) {
    const std::vector<SocketAddress> found = resolve(host, port);
    if (found.empty()) return {"the host name " + host + " cannot be resolved", true};
    const auto until = Clock::now() + within;
    int error = 0;
    for (std::size_t i = 0; i < found.size(); ++i) {
        const auto left = std::chrono::duration_cast<milliseconds>(until - Clock::now());
        error = connectTo(found[i], left / static_cast<int>(found.size() - i));
        if (error == 0) return {};
    }
    return {error == ETIMEDOUT ? "connection timed out" : std::strerror(error), false};
}

}  // namespace raftarium::control
