// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/vnc/relay.h"

#include <array>
#include <cerrno>
#include <sys/epoll.h>
#include <sys/socket.h>

namespace raftarium::vnc {
namespace {

// Neither side is read while this much waits for the other. TigerVNC then skips frames instead of queuing them.
constexpr std::size_t kBacklogBytes = 64 << 10;
constexpr std::size_t kMaxMessageBytes = 16 << 20;  // enough for the longest paste that the page allows

}  // namespace

Relay::Relay(rpc::ProtocolHost& host, const rpc::WebSocketCodec::Headers& request, control::Fd server,
             Callbacks callbacks)
    : m_edge(host.edge()),
      m_host(host),
      m_codec(request, {}, kMaxMessageBytes),
      m_server(std::move(server)),
      m_callbacks(std::move(callbacks)) {
    if (closed() || !m_edge.poll(m_server.get(), *this, m_polledEvents)) {
        m_server.reset();
        m_codec.close();
    }
}

Relay::~Relay() {
    disconnectServer();
    m_callbacks.destroyed(*this);
}

void Relay::sendText(std::string_view text) {
    m_codec.sendText(text);
    m_host.changed();
}

void Relay::close() {
    m_codec.close();
    disconnectServer();
    m_host.changed();
}

void Relay::disconnectServer() {
    if (m_server) m_edge.unpoll(m_server.get());
    m_server.reset();
}

void Relay::receive(std::string_view bytes) {
    m_codec.receive(bytes);
    while (std::optional<std::string> message = m_codec.nextMessage()) {
        if (m_codec.receivedText())
            m_callbacks.textReceived(std::move(*message));
        else
            m_toServer += *message;
    }
    writeToServer();
    if (closed()) disconnectServer();
    m_host.changed();
}

bool Relay::wantsInput() const { return !closed() && m_toServer.size() < kBacklogBytes; }

void Relay::produce(std::string& out, std::size_t atMost) {
    m_codec.takeOutput(out, atMost);
    updatePolling();
}

void Relay::ready(std::uint32_t events) {
    writeToServer();
    m_host.changed();
    if (!m_server || events == EPOLLOUT) return;
    std::array<char, kBacklogBytes> bytes;  // NOLINT(*-member-init): recv() fills it
    const ssize_t count = ::recv(m_server.get(), bytes.data(), bytes.size(), 0);
    if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) return close();
    if (count > 0) m_codec.sendBinary({bytes.data(), static_cast<std::size_t>(count)});
    updatePolling();
}

void Relay::writeToServer() {
    if (!m_server || m_toServer.empty()) return;
    const ssize_t count = ::send(m_server.get(), m_toServer.data(), m_toServer.size(), MSG_NOSIGNAL);
    if (count < 0 && errno != EAGAIN && errno != EINTR) return close();
    if (count > 0) m_toServer.erase(0, static_cast<std::size_t>(count));
    updatePolling();
}

void Relay::updatePolling() {
    std::uint32_t events = 0;
    if (m_codec.outputBytes() < kBacklogBytes) events |= EPOLLIN;
    if (!m_toServer.empty()) events |= EPOLLOUT;
    if (m_server && std::exchange(m_polledEvents, events) != events) m_edge.repoll(m_server.get(), *this, events);
}

}  // namespace raftarium::vnc
