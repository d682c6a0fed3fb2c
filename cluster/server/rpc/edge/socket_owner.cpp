// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/socket_owner.h"

#include "cluster/server/rpc/edge/socket_address.h"

#include <cerrno>
#include <cstring>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <system_error>
#include <unistd.h>

namespace raftarium::rpc {
namespace socket_owner {
namespace {

base::Error failure(int number) { return {base::Errc::unavailable, std::generic_category().message(number)}; }

SocketAddress addressOf(int socket, decltype(getsockname)* query) {
    SocketAddress address;
    address.length = sizeof address.bytes;
    if (query(socket, reinterpret_cast<sockaddr*>(&address.bytes), &address.length) != 0) address.bytes = {};
    return address;
}

void copyAddress(const SocketAddress& from, __be32* ip, __be16& port) {
    port = htons(static_cast<std::uint16_t>(from.port()));
    if (from.family() == AF_INET)
        std::memcpy(ip, &reinterpret_cast<const sockaddr_in*>(from.get())->sin_addr, sizeof(in_addr));
    else
        std::memcpy(ip, &reinterpret_cast<const sockaddr_in6*>(from.get())->sin6_addr, sizeof(in6_addr));
}

// Looks up the one socket with these addresses (see sock_diag(7)). `remote` is null for a listening socket.
base::Result<uid_t> userOf(const SocketAddress& local, const SocketAddress* remote) {
    if (local.family() != AF_INET && local.family() != AF_INET6) return failure(ENOTCONN);
    struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } request{};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST;
    request.body.sdiag_family = static_cast<std::uint8_t>(local.family());
    request.body.sdiag_protocol = IPPROTO_TCP;
    request.body.idiag_states = UINT32_MAX;
    inet_diag_sockid& id = request.body.id;
    id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    copyAddress(local, id.idiag_src, id.idiag_sport);
    if (remote != nullptr) copyAddress(*remote, id.idiag_dst, id.idiag_dport);

    struct {
        nlmsghdr header;
        union {
            inet_diag_msg found;
            nlmsgerr error;
        };
    } response{};
    const int kernel = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG);
    if (kernel < 0) return failure(errno);
    // The kernel has responded by the time that send() returns.
    const bool responded =
        send(kernel, &request, sizeof request, 0) >= 0 && recv(kernel, &response, sizeof response, 0) >= 0;
    const int number = errno;
    close(kernel);
    if (!responded) return failure(number);
    if (response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return failure(-response.error.error);
    // If the connection is gone, the kernel may return a socket that listens on the same port instead.
    if (response.found.idiag_inode == 0 || response.found.id.idiag_dport != id.idiag_dport) return failure(ENOTCONN);
    return response.found.idiag_uid;
}

}  // namespace
}  // namespace socket_owner

base::Result<uid_t> userAtOtherEnd(int connection) {
    const SocketAddress own = socket_owner::addressOf(connection, getsockname);
    return socket_owner::userOf(socket_owner::addressOf(connection, getpeername), &own);
}

base::Status checkUserLookup(int listener) {
    const auto user = socket_owner::userOf(socket_owner::addressOf(listener, getsockname), nullptr);
    return user ? base::Status() : user.error();
}

}  // namespace raftarium::rpc
