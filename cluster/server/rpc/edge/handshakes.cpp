// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/handshakes.h"

#include "cluster/server/rpc/edge/certified_address.h"
#include "cluster/server/rpc/edge/socket_address.h"
#include "cluster/server/rpc/edge/tls_error.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <cerrno>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr unsigned char kTlsHandshakeRecord = 22;  // RFC 8446, 5.1

}  // namespace

class Handshakes::Handshake final : public Polled {
public:
    Handshake(Handshakes& owner, int socket, std::string address, const Terms& terms, Done done)
        : m_owner(owner), m_terms(terms), m_sniff(terms.plainToo), m_done(std::move(done)), m_deadline(owner.m_thread) {
        m_client.socket = socket;
        m_client.address = std::move(address);
    }
    ~Handshake() override {
        if (m_client.socket < 0) return;
        m_client.ssl.reset();
        close(m_client.socket);
    }

    void begin() {
        m_polled = m_owner.m_thread.poll(m_client.socket, *this, EPOLLIN);
        if (!m_polled) return end();
        m_deadline.start(m_owner.m_timeout, [this] { fail("timed out"); });
        go();
    }
    void ready(std::uint32_t) override { go(); }

private:
    void go() {
        if (m_sniff) {
            unsigned char first = 0;
            const ssize_t count = recv(m_client.socket, &first, 1, MSG_PEEK);
            if (count == 0) return end();
            if (count < 0) {
                if (errno != EAGAIN && errno != EINTR) end();
                return;
            }
            m_sniff = false;
            if (first != kTlsHandshakeRecord) return complete();
        }
        if (m_client.ssl == nullptr) {
            auto accepted = m_terms.context.accept(m_client.socket);
            if (!accepted) return fail(accepted.error().text);
            m_client.ssl = std::move(*accepted);
        }
        ERR_clear_error();
        const int result = SSL_accept(m_client.ssl.get());
        if (result == 1) return checked();
        const int why = SSL_get_error(m_client.ssl.get(), result);
        if (why == SSL_ERROR_WANT_READ) return await(EPOLLIN);
        if (why == SSL_ERROR_WANT_WRITE) return await(EPOLLOUT);
        fail(takeTlsError());
    }
    void checked() {
        if (const base::Status allowed = m_terms.context.checkPeer(m_client.ssl.get()); !allowed)
            return fail(allowed.error().text);
        m_client.commonName = tls::peerCommonName(m_client.ssl.get());
        m_client.http2 = tls::negotiatedHttp2(m_client.ssl.get());
        SocketAddress address;
        address.length = sizeof address.bytes;
        getpeername(m_client.socket, reinterpret_cast<sockaddr*>(&address.bytes), &address.length);
        if (!m_terms.certifiedAddresses || address.ip().empty()) return complete();
        // What the client sends meanwhile waits.
        m_owner.m_thread.unpoll(m_client.socket);
        m_polled = false;
        m_certified.emplace(*m_owner.m_addresses, *m_owner.m_names);
        m_certified->begin(tls::peerAlternativeNames(m_client.ssl.get()), address.ip(), [this](const base::Status& is) {
            if (m_ended) return;
            if (is) return complete();
            fail(is.error().text);
        });
    }
    void await(std::uint32_t events) {
        if (std::exchange(m_awaited, events) != events) m_owner.m_thread.repoll(m_client.socket, *this, events);
    }
    void complete() {
        if (std::exchange(m_polled, false)) m_owner.m_thread.unpoll(m_client.socket);
        Client client = std::move(m_client);
        m_client.socket = -1;
        const Done done = std::move(m_done);
        end();
        done(std::move(client));
    }
    void fail(const std::string& why) {
        m_owner.m_log.add(m_client.address, why);
        m_owner.scheduleSummary();
        end();
    }
    void end() {
        m_ended = true;
        m_deadline.stop();
        if (std::exchange(m_polled, false)) m_owner.m_thread.unpoll(m_client.socket);
        m_owner.ended(*this);
    }

    Handshakes& m_owner;
    const Terms m_terms;
    Client m_client;
    bool m_sniff;
    Done m_done;
    EdgeTimer m_deadline;
    std::optional<CertifiedAddress> m_certified;  // while that is asked
    std::uint32_t m_awaited = EPOLLIN;
    bool m_polled = false;
    bool m_ended = false;
};

Handshakes::Handshakes(base::Nanoseconds timeout, Log log) : m_timeout(timeout), m_log(std::move(log)) {}

Handshakes::~Handshakes() { stop(); }

void Handshakes::start() {
    m_addresses.emplace(m_thread, addressesOf, NameLookups::Reuse::no);
    m_names.emplace(m_thread, namesOf, NameLookups::Reuse::no);
    m_thread.start();
    m_started = true;
}

void Handshakes::stop() {
    if (!std::exchange(m_started, false)) return;
    m_thread.runAndWait([this] {
        m_summaryTimer.stop();
        m_log.summarize();
        m_open.clear();
        m_addresses.reset();
        m_names.reset();
    });
    m_thread.stop();
}

void Handshakes::begin(int socket, std::string address, const Terms& terms, Done done) {
    auto handshake = std::make_shared<std::unique_ptr<Handshake>>(
        std::make_unique<Handshake>(*this, socket, std::move(address), terms, std::move(done)));
    m_thread.post([this, handshake] {
        Handshake& made = **handshake;
        m_open.emplace(&made, std::move(*handshake));
        made.begin();
    });
}

// It may be in the middle of its own function.
void Handshakes::ended(Handshake& handshake) {
    const auto found = m_open.find(&handshake);
    if (found == m_open.end()) return;
    m_thread.post([gone = std::shared_ptr<Handshake>(std::move(found->second))] {});
    m_open.erase(found);
}

void Handshakes::scheduleSummary() {
    constexpr base::Nanoseconds kSummaryInterval = 10 * base::kSecond;
    if (m_log.empty() || m_summaryTimer.pending()) return;
    m_summaryTimer.start(kSummaryInterval, [this] {
        m_log.summarize();
        scheduleSummary();
    });
}

}  // namespace raftarium::rpc
