// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/listen_sockets.h"

#include "cluster/server/rpc/edge/name_lookups.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <netinet/in.h>
#include <sys/resource.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr int kBacklog = 1024;

base::Result<std::vector<SocketAddress>> addressesToListenOn(const base::Url& url) {
    if (url.isUnix()) {
        const auto address = SocketAddress::ofPath(url.host);
        if (!address) return address.error();
        return std::vector{*address};
    }
    if (const auto address = SocketAddress::ofIp(url.host, url.port)) {
        if (!address->isAny()) return std::vector{*address};
        return std::vector{*SocketAddress::ofIp("0.0.0.0", url.port), *SocketAddress::ofIp("::", url.port)};
    }
    const auto ips = addressesOf(url.host);
    if (!ips) return base::Error{base::Errc::invalidArgument, ips.error().text};
    std::vector<SocketAddress> out;
    for (const std::string& ip : *ips)
        if (const auto address = SocketAddress::ofIp(ip, url.port)) out.push_back(*address);
    return out;
}

bool covers(const SocketAddress& own, const SocketAddress& address) {
    return own.family() == address.family() && own.port() == address.port() && own.family() != AF_UNIX &&
           (own.isAny() || own.ip() == address.ip());
}

bool isMissingHere(int error) { return error == EAFNOSUPPORT || error == EADDRNOTAVAIL || error == EPROTONOSUPPORT; }

// -1: errno says why.
int listenAt(const SocketAddress& address, const ListenOptions& options) {
    const int made = socket(address.family(), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (made < 0) return -1;
    const int on = 1;
    // A restart must not wait for the connections of the process before it.
    setsockopt(made, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (options.reusePort) setsockopt(made, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on);
    // Each family has a socket of its own, so that a client's address is one of its family.
    if (address.family() == AF_INET6) setsockopt(made, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on);
    if (bind(made, address.get(), address.length) == 0 && listen(made, kBacklog) == 0) return made;
    const int error = errno;
    close(made);
    errno = error;
    return -1;
}

// For port 0 the system chooses a port, and `address` is updated. All addresses of a URL get the same port if possible.
int listenAtAnyPort(SocketAddress& address, const ListenOptions& options, const std::vector<ListenSocket>& earlier) {
    const auto same =
        earlier.empty() ? std::nullopt : SocketAddress::ofIp(address.ip(), earlier.front().address.port());
    int made = same ? listenAt(*same, options) : -1;
    if (made < 0) made = listenAt(address, options);
    if (made >= 0) getsockname(made, reinterpret_cast<sockaddr*>(&address.bytes), &address.length);
    return made;
}

}  // namespace

base::Result<std::vector<ListenSocket>> listenOn(const base::Url& url, const ListenOptions& options,
                                                 const std::vector<SocketAddress>& own) {
    const auto addresses = addressesToListenOn(url);
    if (!addresses) return addresses.error();
    std::vector<ListenSocket> out;
    int missing = 0;
    bool covered = false;
    for (SocketAddress address : *addresses) {
        if (std::any_of(own.begin(), own.end(), [&](const auto& each) { return covers(each, address); })) {
            covered = true;
            continue;
        }
        const bool anyPort = !url.isUnix() && url.port == 0;
        const int socket = anyPort ? listenAtAnyPort(address, options, out) : listenAt(address, options);
        if (socket >= 0) {
            out.push_back({socket, address});
        } else if (isMissingHere(errno)) {
            missing = errno;
        } else {
            const int error = errno;
            for (const ListenSocket& each : out) close(each.socket);
            return base::Error{base::Errc::unavailable,
                               "cannot listen" + (addresses->size() > 1 ? " on " + address.text() : std::string()) +
                                   ": " + std::strerror(error) +
                                   (error == EADDRINUSE ? " (is another process using this address?)" : "")};
        }
    }
    if (out.empty() && !covered)
        return base::Error{base::Errc::unavailable, std::string("cannot listen: ") + std::strerror(missing)};
    return out;
}

void raiseFileLimit() {
    rlimit limit = {};
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == limit.rlim_max) return;
    limit.rlim_cur = limit.rlim_max;
    setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace raftarium::rpc
