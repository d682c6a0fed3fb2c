// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/peer_address.h"

#include "cluster/common/base/url.h"
#include "cluster/control/join/socket_address.h"
#include "cluster/control/spec/paths.h"

#include <cerrno>
#include <optional>
#include <poll.h>
#include <sys/socket.h>

namespace raftarium::control {
namespace {

// Nothing is sent: the kernel only looks up its routes.
std::optional<std::string> addressTowards(const std::string& host) {
    for (const SocketAddress& there : resolve(host, 1)) {
        const Fd socket(::socket(there.bytes.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
        SocketAddress here;
        here.size = sizeof here.bytes;
        if (socket && ::connect(socket.get(), there.get(), there.size) == 0 &&
            ::getsockname(socket.get(), reinterpret_cast<sockaddr*>(&here.bytes), &here.size) == 0)
            return here.host();
    }
    return std::nullopt;
}

base::Result<Fd> listenAt(const std::string& host, std::uint16_t port) {
    const std::vector<SocketAddress> found = resolve(host, port);
    if (found.empty()) return ioError("cannot find " + host, EADDRNOTAVAIL);
    const SocketAddress& address = found.front();
    Fd socket(::socket(address.bytes.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const int on = 1;
    if (socket) ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (!socket || ::bind(socket.get(), address.get(), address.size) != 0 || ::listen(socket.get(), 8) != 0)
        return ioError("cannot listen on " + host + " port " + std::to_string(port), errno);
    return socket;
}

base::Result<base::Url> urlOfPerson(const std::string& given, bool tls, std::uint16_t port) {
    const std::string scheme = tls ? "https://" : "http://";
    if (given.find("://") == std::string::npos) {
        const auto whole = base::Url::parse(scheme + given);
        if (whole) return whole;
        auto host = base::Url::parse(scheme + given + ":" + std::to_string(port));
        return host ? host : whole;
    }
    auto url = base::Url::parse(given);
    if (!url || (url->isTls() == tls && !url->isUnix())) return url;
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Control",
                                          "{0}: this cluster's members connect to each other over {1}, so the new "
                                          "member must use the same protocol"),
                           {given, scheme}});
}

}  // namespace

base::Result<PeerAddress> choosePeerAddress(const std::string& given, const std::vector<std::string>& peerUrls,
                                            bool tls, std::uint16_t port) {
    base::Url url;
    if (!given.empty()) {
        auto parsed = urlOfPerson(given, tls, port);
        if (!parsed) return parsed.error();
        if (parsed->port == 0) parsed->port = port;
        url = std::move(*parsed);
    } else {
        const auto other = base::Url::parse(peerUrls.empty() ? "http://127.0.0.1:1" : peerUrls.front());
        const auto here = other ? addressTowards(other->host) : std::nullopt;
        if (!here)
            return base::sayError(base::Errc::unavailable,
                                  {RAFTARIUM_TEXT("Control",
                                                  "there is no route to the members' address {0}: use --peer-url to "
                                                  "specify an address at which the members can reach this machine"),
                                   {peerUrls.empty() ? "" : peerUrls.front()}});
        url.scheme = tls ? "https" : "http";
        url.host = *here;
        url.port = port;
    }
    PeerAddress out;
    out.url = url.text();
    out.port = static_cast<std::uint16_t>(url.port);
    // A name, or an address of a router in front of this machine, is nothing to listen at.
    const std::vector<SocketAddress> found = resolve(url.host, 0);
    url.host = !found.empty() && listenAt(found.front().host(), 0) ? found.front().host() : "0.0.0.0";
    out.listenUrl = url.text();
    return out;
}

base::Result<Doorstep> Doorstep::listen(const PeerAddress& address) {
    const auto url = base::Url::parse(address.listenUrl);
    if (!url) return url.error();
    auto socket = listenAt(url->host, address.port);
    if (!socket) return socket.error();
    return Doorstep(std::move(*socket));
}

bool Doorstep::isFound(std::chrono::milliseconds within) const {
    pollfd polled{m_socket.get(), POLLIN, 0};
    return ::poll(&polled, 1, static_cast<int>(within.count())) > 0;
}

}  // namespace raftarium::control
