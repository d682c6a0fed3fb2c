// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/connection.h"

#include "cluster/server/rpc/edge/http1_session.h"
#include "cluster/server/rpc/edge/http2_session.h"
#include "cluster/server/rpc/edge/tls_error.h"

#include <climits>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::string_view kHttp2Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
constexpr std::size_t kReadBytes = 64 << 10;       // at once, and for a plain connection in one turn
constexpr std::size_t kReadTurnBytes = 256 << 10;  // of an encrypted one
constexpr std::size_t kGatherBytes = 64 << 10;     // for one write
constexpr std::size_t kWriteTurnBytes = 1 << 20;   // then it is the others' turn
constexpr std::size_t kOutBytesKept = 128 << 10;
constexpr int kTlsRecordBytes = 16 << 10;
constexpr base::Nanoseconds kLingerMax = base::kSecond;
constexpr base::Nanoseconds kLookEvery = 5 * base::kSecond;

base::Nanoseconds checkInterval(const EdgeLimits& limits) { return std::min(kLookEvery, limits.headerTimeout / 4); }

std::array<char, kReadBytes>& readBuffer() {
    // Aligned, because the linker mold (1.10) makes a program that cannot be loaded if it is not, for some sizes of
    // text.
    alignas(64) thread_local std::array<char, kReadBytes> buffer;
    return buffer;
}

}  // namespace

Connection::Connection(const EdgeContext& context, Owner& owner, int socket, tls::SslPtr ssl,
                       std::shared_ptr<const PeerInfo> peer, bool http2)
    : m_context(context),
      m_owner(owner),
      m_socket(socket),
      m_ssl(std::move(ssl)),
      m_peer(std::move(peer)),
      m_alpnHttp2(http2),
      m_timer(context.edge),
      m_readAgain(context.edge) {}

Connection::~Connection() { RAFTARIUM_CHECK(m_ended); }

void Connection::begin() {
    m_polledFor = EPOLLIN;
    if (!m_context.edge.poll(m_socket, *this, m_polledFor)) return end();
    m_lastActivity = m_context.edge.now();
    if (m_alpnHttp2) speakHttp2();
    m_timer.start(m_alpnHttp2 ? kLookEvery : m_context.limits.headerTimeout, [this] { look(); });
    // The handshake may have read what came behind it.
    if (m_ssl != nullptr && SSL_has_pending(m_ssl.get()) == 1) readInput();
}

void Connection::begin(const MakeProtocol& make) {
    m_protocol = make(*this);
    changed();
    begin();
}

void Connection::end() {
    if (std::exchange(m_ended, true)) return;
    m_timer.stop();
    m_readAgain.stop();
    if (m_polledFor != 0) m_context.edge.unpoll(m_socket);
    // One try to say that it ends; a client that does not read need not hear it.
    if (m_ssl != nullptr && SSL_in_init(m_ssl.get()) == 0) {
        SSL_shutdown(m_ssl.get());
        ERR_clear_error();
    }
    m_protocol.reset();
    m_ssl.reset();
    close(m_socket);
    m_owner.ended(*this);
}

void Connection::drain() {
    if (m_ended || m_lingering || std::exchange(m_draining, true)) return;
    if (m_protocol == nullptr) return end();
    m_protocol->drain();
    changed();
}

// --- Input ---------------------------------------------------------------------------------------------------------

void Connection::ready(std::uint32_t events) {
    if ((events & (EPOLLIN | EPOLLHUP | EPOLLERR)) != 0) readInput();
    // Nobody is there to read an answer. epoll would say so again and again, whatever it is asked for.
    const bool gone = (events & (EPOLLHUP | EPOLLERR)) != 0;
    if (gone && !m_ended && (m_inputOver || m_lingering || (m_protocol != nullptr && !m_protocol->wantsInput())))
        return end();
    if (!m_ended && (events & EPOLLOUT) != 0) changed();
}

void Connection::readInput() {
    if (m_lingering) {
        auto& unread = readBuffer();
        const ssize_t count = recv(m_socket, unread.data(), unread.size(), 0);
        if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) end();
        return;
    }
    m_lastActivity = m_context.edge.now();
    bool open = false;
    // After an exception the protocol's state is unknown, so the connection cannot continue.
    if (!runGuarded([&] { open = m_ssl == nullptr ? readPlain() : readTls(); }).ok()) return end();
    if (m_ended) return;
    if (!open) {
        m_inputOver = true;
        if (m_protocol == nullptr) return end();
        m_protocol->inputEnded();
    }
    if (m_protocol == nullptr) return;
    const bool receiving = m_protocol->receiving();
    if (!receiving)
        m_receivingSince = 0;
    else if (m_receivingSince == 0)
        m_receivingSince = m_lastActivity;
}

// One read in a turn: a connection that always has more to say must not keep the others waiting.
bool Connection::readPlain() {
    auto& buffer = readBuffer();
    const ssize_t count = recv(m_socket, buffer.data(), buffer.size(), 0);
    if (count > 0) received({buffer.data(), static_cast<std::size_t>(count)});
    return count > 0 || (count < 0 && (errno == EAGAIN || errno == EINTR));
}

// What OpenSSL has read and not given yet would wake nobody, so that it is taken before the thread sleeps.
bool Connection::readTls() {
    auto& buffer = readBuffer();
    std::size_t taken = 0;
    while (!m_ended) {
        if (m_protocol != nullptr && !m_protocol->wantsInput()) return true;  // poll() reads on, later
        if (taken >= kReadTurnBytes) {
            m_readAgain.start(0, [this] { readInput(); });
            return true;
        }
        ERR_clear_error();
        const int count = SSL_read(m_ssl.get(), buffer.data(), static_cast<int>(buffer.size()));
        if (count <= 0) {
            const int why = SSL_get_error(m_ssl.get(), count);
            if (why == SSL_ERROR_SSL && m_remoteError.empty()) m_remoteError = remoteTlsError();
            return why == SSL_ERROR_WANT_READ || why == SSL_ERROR_WANT_WRITE;
        }
        taken += static_cast<std::size_t>(count);
        received({buffer.data(), static_cast<std::size_t>(count)});
    }
    return true;
}

void Connection::received(std::string_view bytes) {
    m_context.edge.read(bytes.size());
    if (m_protocol != nullptr)
        m_protocol->receive(bytes);
    else
        sniff(bytes);
}

// A client of HTTP/2 begins with the preface, which no request of HTTP/1.1 begins with.
void Connection::sniff(std::string_view bytes) {
    m_first.append(bytes);
    const std::size_t compared = std::min(m_first.size(), kHttp2Preface.size());
    if (!m_context.limits.acceptsHttp2 ||
        std::string_view(m_first).substr(0, compared) != kHttp2Preface.substr(0, compared))
        speakHttp1();
    else if (compared == kHttp2Preface.size())
        speakHttp2();
    if (m_protocol == nullptr || m_ended) return;
    m_timer.start(checkInterval(m_context.limits), [this] { look(); });
    const std::string first = std::exchange(m_first, {});
    m_protocol->receive(first);
}

void Connection::speakHttp2() {
    auto session = std::make_unique<Http2Session>(m_context, *this);
    m_http2 = session.get();
    m_protocol = std::move(session);
    changed();  // our settings
}

void Connection::speakHttp1() {
    if (m_context.routes == nullptr) return end();  // gRPC alone is served here
    m_protocol = std::make_unique<Http1Session>(*this, *m_context.routes, *m_context.policy, *m_context.http1);
}

// --- Output --------------------------------------------------------------------------------------------------------

void Connection::changed() {
    if (m_ended || std::exchange(m_attending, true)) return;
    m_context.edge.atTurnEnd(*this);
}

void Connection::run() {
    m_attending = false;
    if (m_protocol != nullptr && !runGuarded([this] { flush(); }).ok()) end();
}

void Connection::flush() {
    std::size_t written = 0;
    bool blocked = false;
    while (!blocked) {
        if (m_written == m_out.size()) {
            m_out.clear();
            m_written = 0;
            m_protocol->produce(m_out, kGatherBytes);
            if (m_out.empty()) break;
        }
        const std::size_t before = m_written;
        const Wrote wrote = writeSome();
        if (wrote == Wrote::failed) return end();
        written += m_written - before;
        blocked = wrote == Wrote::blocked || written >= kWriteTurnBytes;
    }
    if (written > 0) m_lastActivity = m_context.edge.now();
    if (!blocked || written > 0 || m_blockedSince == 0) m_blockedSince = blocked ? m_context.edge.now() : 0;
    if (!blocked && m_out.capacity() > kOutBytesKept) m_out = {};
    if (m_protocol->closing()) {
        if (!blocked) return endAfterOutput();
        m_timer.start(kLingerMax, [this] { end(); });  // for a client that does not read
    }
    poll(blocked);
}

// Closing a socket with unread input discards what the client has not read of the output. So the client closes first,
// if it does so soon.
void Connection::endAfterOutput() {
    if (m_inputOver) return end();
    m_lingering = true;
    m_protocol.reset();
    m_http2 = nullptr;
    if (m_ssl != nullptr) SSL_shutdown(m_ssl.get());
    shutdown(m_socket, SHUT_WR);
    if (m_polledFor != EPOLLIN) {
        m_context.edge.repoll(m_socket, *this, EPOLLIN);
        m_polledFor = EPOLLIN;
    }
    m_timer.start(kLingerMax, [this] { end(); });
}

Connection::Wrote Connection::writeSome() {
    const char* from = m_out.data() + m_written;
    const std::size_t rest = m_out.size() - m_written;
    if (m_ssl == nullptr) {
        const ssize_t count = send(m_socket, from, rest, MSG_NOSIGNAL);
        if (count < 0 && errno == EINTR) return Wrote::all;
        if (count < 0) return errno == EAGAIN ? Wrote::blocked : Wrote::failed;
        m_written += static_cast<std::size_t>(count);
        return static_cast<std::size_t>(count) < rest ? Wrote::blocked : Wrote::all;
    }
    ERR_clear_error();
    const int count = SSL_write(m_ssl.get(), from, static_cast<int>(std::min<std::size_t>(rest, kTlsRecordBytes)));
    if (count <= 0) {
        const int why = SSL_get_error(m_ssl.get(), count);
        if (why == SSL_ERROR_WANT_WRITE || why == SSL_ERROR_WANT_READ) return Wrote::blocked;
        ERR_clear_error();
        // The peer may have sent an alert before it closed the connection.
        if (char next = 0; m_remoteError.empty() && SSL_peek(m_ssl.get(), &next, 1) <= 0)
            m_remoteError = remoteTlsError();
        return Wrote::failed;
    }
    m_written += static_cast<std::size_t>(count);
    return Wrote::all;
}

void Connection::poll(bool blocked) {
    std::uint32_t events = 0;
    if (m_protocol->wantsInput()) events |= EPOLLIN;
    if (blocked) events |= EPOLLOUT;
    if (events == m_polledFor) return;
    const bool readsOn = (events & ~m_polledFor & EPOLLIN) != 0;
    m_context.edge.repoll(m_socket, *this, events);
    m_polledFor = events;
    if (readsOn && m_ssl != nullptr && SSL_has_pending(m_ssl.get()) == 1) m_readAgain.start(0, [this] { readInput(); });
}

// --- Time ----------------------------------------------------------------------------------------------------------

void Connection::look() {
    const base::Nanoseconds now = m_context.edge.now();
    const EdgeLimits& limits = m_context.limits;
    if (m_protocol == nullptr) return end();  // it has not said what it speaks
    if (m_http2 != nullptr) {
        const base::Nanoseconds next = m_http2->keepAlive(now);
        m_timer.start(std::max(next - now, base::kMillisecond), [this] { look(); });
        return;
    }
    if (m_receivingSince != 0 && now - m_receivingSince > limits.headerTimeout) return end();
    if (m_blockedSince != 0 && limits.writeTimeout != 0 && now - m_blockedSince > limits.writeTimeout) return end();
    if (m_protocol->idle() && now - m_lastActivity > limits.idleTimeout) return end();
    m_timer.start(checkInterval(m_context.limits), [this] { look(); });
}

}  // namespace raftarium::rpc
