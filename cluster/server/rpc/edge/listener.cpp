// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/listener.h"

#include "cluster/common/base/other_users.h"
#include "cluster/server/rpc/edge/socket_owner.h"

#include <cerrno>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr int kAcceptedAtOnce = 64;
// Without descriptors accept() fails at once, each time that it is tried.
constexpr base::Nanoseconds kAcceptAgainAfter = 100 * base::kMillisecond;
// As etcd's listeners: a client that is gone is noticed after some minutes also if nothing is sent to it.
constexpr int kKeepAliveSeconds = 30;

void setOption(int socket, int level, int option, int value) {
    setsockopt(socket, level, option, &value, sizeof value);
}

}  // namespace

class Listener::Socket final : public Polled {
public:
    explicit Socket(int socket) : m_socket(socket) {}
    ~Socket() override {
        end();
        close(m_socket);
    }
    void begin(EdgeThread& edge, Accepted accepted) {
        m_edge = &edge;
        m_accepted = std::move(accepted);
        m_again = std::make_unique<EdgeTimer>(edge);
        m_edge->poll(m_socket, *this, EPOLLIN);
    }
    void end() {
        if (m_edge == nullptr) return;
        m_again.reset();
        m_edge->unpoll(m_socket);
        m_edge = nullptr;
    }
    void ready(std::uint32_t) override {
        for (int i = 0; i < kAcceptedAtOnce && m_edge != nullptr; ++i) {
            SocketAddress address;
            address.length = sizeof address.bytes;
            const int client = accept4(m_socket, reinterpret_cast<sockaddr*>(&address.bytes), &address.length,
                                       SOCK_CLOEXEC | SOCK_NONBLOCK);
            if (client < 0) {
                if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) pause();
                return;
            }
            if (address.family() != AF_UNIX) {
                setOption(client, IPPROTO_TCP, TCP_NODELAY, 1);
                setOption(client, SOL_SOCKET, SO_KEEPALIVE, 1);
                setOption(client, IPPROTO_TCP, TCP_KEEPIDLE, kKeepAliveSeconds);
                setOption(client, IPPROTO_TCP, TCP_KEEPINTVL, kKeepAliveSeconds);
            }
            m_accepted(client, address.text());
        }
    }

private:
    void pause() {
        m_edge->repoll(m_socket, *this, 0);
        m_again->start(kAcceptAgainAfter, [this] { m_edge->repoll(m_socket, *this, EPOLLIN); });
    }

    int m_socket;
    EdgeThread* m_edge = nullptr;
    Accepted m_accepted;
    std::unique_ptr<EdgeTimer> m_again;
};

Listener::Listener() = default;

Listener::~Listener() {
    m_sockets.clear();
    if (!m_unixPath.empty()) unlink(m_unixPath.c_str());
}

base::Result<std::unique_ptr<Listener>> Listener::open(const base::Url& url, const ListenOptions& options,
                                                       const std::vector<SocketAddress>& own) {
    struct stat found = {};
    if (url.isUnix() && lstat(url.host.c_str(), &found) == 0 && S_ISSOCK(found.st_mode)) unlink(url.host.c_str());
    const auto sockets = listenOn(url, options, own);
    if (!sockets) return sockets.error();
    std::unique_ptr<Listener> listener(new Listener);
    for (const ListenSocket& each : *sockets) {
        listener->m_sockets.push_back(std::make_unique<Socket>(each.socket));
        listener->m_addresses.push_back(each.address);
    }
    if (url.isUnix()) listener->m_unixPath = url.host;
    if (!options.ownerOnly || url.isUnix() || sockets->empty()) return listener;
    if (const base::Status works = checkUserLookup(sockets->front().socket); !works)
        return base::Error{works.error().code, "cannot tell which user connects (" + works.error().text + "); set " +
                                                   base::kAllowOtherUsersVariable +
                                                   "=1 to serve every user of this computer"};
    return listener;
}

void Listener::begin(EdgeThread& edge, Accepted accepted) {
    for (const auto& socket : m_sockets) socket->begin(edge, accepted);
}

void Listener::end() {
    for (const auto& socket : m_sockets) socket->end();
}

}  // namespace raftarium::rpc
