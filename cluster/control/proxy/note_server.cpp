// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/note_server.h"

#include "cluster/server/rpc/admin/admin_socket.h"
#include "cluster/server/rpc/edge/listen_sockets.h"

#include <cerrno>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>

namespace raftarium::proxy {
namespace {

constexpr base::Nanoseconds kAcceptRetryDelay = 100 * base::kMillisecond;

}  // namespace

base::Status NoteServer::start(const std::string& directory, telemetry::NodeId self) {
    const std::string subject = "--notes-dir " + directory;
    const std::string path = rpc::noteSocketPath(directory, self);
    if (base::Status prepared = rpc::preparePrivateSocket(subject, path); !prepared) return prepared;
    const auto sockets = rpc::listenOn({"unix", path}, {}, {});
    if (!sockets) return base::Error{sockets.error().code, subject + ": " + sockets.error().text};
    m_path = path;
    m_listener = sockets->front().socket;
    if (m_edge.poll(m_listener, *this, EPOLLIN)) return {};
    return base::Error{base::Errc::ioError, subject + ": cannot poll the socket"};
}

void NoteServer::stop() {
    if (m_listener < 0) return;
    unlink(m_path.c_str());
    m_retry.stop();
    m_edge.unpoll(m_listener);
    close(std::exchange(m_listener, -1));
    m_sockets.clear();
}

void NoteServer::ready(std::uint32_t) {
    std::erase_if(m_sockets, [](const auto& socket) { return !socket->isOpen(); });
    int descriptor = -1;
    while ((descriptor = accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0) serve(descriptor);
    if (errno == EAGAIN || errno == EINTR) return;
    // Without free descriptors, the listener would stay readable and keep the thread spinning.
    m_edge.repoll(m_listener, *this, 0);
    m_retry.start(kAcceptRetryDelay, [this] { m_edge.repoll(m_listener, *this, EPOLLIN); });
}

void NoteServer::serve(int descriptor) {
    const auto origin = std::make_shared<std::weak_ptr<rpc::NoteSocket>>();
    const auto received = [this, origin](rpc::Note&& note) {
        rpc::OnVerdict reply;
        if (note.kind == rpc::NoteKind::submitted) {
            reply = [origin, ticket = note.ticket](const rpc::Verdict& verdict) {
                if (const auto socket = origin->lock()) socket->send({rpc::NoteKind::verdict, ticket, 0, verdict, {}});
            };
        }
        m_onNote(std::move(note), std::move(reply));
    };
    const auto socket = std::make_shared<rpc::NoteSocket>(m_edge, rpc::NoteSocket::Handlers{received});
    *origin = socket;
    m_sockets.push_back(socket);
    socket->open(descriptor);
    socket->read();
}

void NoteServer::drain() {
    if (m_listener < 0) return;
    m_polled.clear();
    for (const auto& socket : m_sockets) m_polled.push_back({socket->descriptor(), POLLIN, 0});
    m_polled.push_back({m_listener, POLLIN, 0});
    if (poll(m_polled.data(), m_polled.size(), 0) <= 0) return;
    for (std::size_t i = 0; i < m_sockets.size(); ++i)
        if (m_polled[i].revents != 0) m_sockets[i]->read();
    if (m_polled.back().revents != 0) ready(EPOLLIN);
}

}  // namespace raftarium::proxy
