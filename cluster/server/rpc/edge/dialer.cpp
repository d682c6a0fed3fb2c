// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/dialer.h"

#include "cluster/server/rpc/edge/address_race.h"
#include "cluster/server/rpc/edge/tls_error.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <cerrno>
#include <cstring>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

std::string whyTlsFailed(SSL* ssl) {
    const long verified = SSL_get_verify_result(ssl);
    if (verified != X509_V_OK && ERR_GET_LIB(ERR_peek_error()) != ERR_LIB_USER)
        return std::string("the peer's certificate was rejected: ") + X509_verify_cert_error_string(verified);
    return "TLS handshake: " + takeTlsError();
}

}  // namespace

class Dialer::Attempt final : public Polled {
public:
    Attempt(Dialer& owner, std::string url, Done done)
        : m_owner(owner), m_text(std::move(url)), m_done(std::move(done)), m_deadline(owner.m_thread) {}
    ~Attempt() override {
        m_dialed.ssl.reset();
        if (m_dialed.socket >= 0) close(m_dialed.socket);
    }

    void begin(base::Nanoseconds within) {
        const auto url = base::Url::parse(m_text);
        if (!url) return fail(url.error().text);
        m_url = *url;
        if (m_url.isTls() && m_owner.m_tls == nullptr) return fail("this member has no peer certificate");
        m_until = m_owner.m_thread.now() + within;
        m_deadline.start(within, [this] { tooLate(); });
        if (m_url.isUnix()) {
            const auto address = SocketAddress::ofPath(m_url.host);
            return address ? connectTo({*address}, false) : fail(address.error().text);
        }
        if (const auto address = SocketAddress::ofIp(m_url.host, m_url.port)) return connectTo({*address}, false);
        m_question = m_owner.m_lookups->ask(m_url.host, [this](const NameLookups::Answer& answer) {
            if (!answer) return fail(answer.error().text);
            std::vector<SocketAddress> addresses;
            for (const std::string& ip : *answer)
                if (const auto address = SocketAddress::ofIp(ip, m_url.port)) addresses.push_back(*address);
            connectTo(std::move(addresses), true);
        });
    }
    void ready(std::uint32_t) override { handshake(); }

private:
    void connectTo(std::vector<SocketAddress> addresses, bool byName) {
        m_race.emplace(m_owner.m_thread, byName);
        m_race->begin(std::move(addresses), m_until - m_owner.m_thread.now(), [this](base::Result<int> socket) {
            if (!socket) return fail(socket.error().text);
            m_dialed.socket = *socket;
            connected();
        });
    }
    void connected() {
        if (!m_url.isTls()) return complete();
        auto ssl = m_owner.m_tls->connect(m_dialed.socket, m_url.isUnix() ? "localhost" : m_url.host);
        if (!ssl) return fail(ssl.error().text);
        m_dialed.ssl = std::move(*ssl);
        m_polled = m_owner.m_thread.poll(m_dialed.socket, *this, EPOLLOUT);
        if (!m_polled) return fail(std::strerror(errno));
        handshake();
    }
    void handshake() {
        ERR_clear_error();
        const int result = SSL_connect(m_dialed.ssl.get());
        if (result == 1) return complete();
        const int why = SSL_get_error(m_dialed.ssl.get(), result);
        if (why == SSL_ERROR_WANT_READ) return m_owner.m_thread.repoll(m_dialed.socket, *this, EPOLLIN);
        if (why == SSL_ERROR_WANT_WRITE) return m_owner.m_thread.repoll(m_dialed.socket, *this, EPOLLOUT);
        fail(whyTlsFailed(m_dialed.ssl.get()));
    }
    void tooLate() {
        const std::string before = m_race ? m_race->faults() : std::string();
        if (!m_race) return fail("the DNS lookup of \"" + m_url.host + "\" timed out");
        fail("timed out" + (before.empty() ? before : "; " + before));
    }
    void complete() {
        stopAll();
        const Done done = std::move(m_done);
        done(std::exchange(m_dialed, Dialed()));
        m_owner.ended(*this);
    }
    void fail(const std::string& why) {
        stopAll();
        const Done done = std::move(m_done);
        done(base::Error{base::Errc::unavailable, m_text + ": " + why});
        m_owner.ended(*this);
    }
    void stopAll() {
        m_deadline.stop();
        m_question.reset();
        if (m_race) m_race->stop();
        if (std::exchange(m_polled, false)) m_owner.m_thread.unpoll(m_dialed.socket);
    }

    Dialer& m_owner;
    const std::string m_text;
    base::Url m_url;
    Done m_done;
    base::Nanoseconds m_until = 0;
    EdgeTimer m_deadline;
    std::unique_ptr<NameLookups::Question> m_question;
    std::optional<AddressRace> m_race;
    Dialed m_dialed;
    bool m_polled = false;
};

Dialer::Dialer(std::shared_ptr<tls::ClientContext> tls, NameLookups::Ask addresses)
    : m_tls(std::move(tls)), m_addresses(std::move(addresses)) {}
Dialer::~Dialer() { stop(); }

void Dialer::start() {
    m_lookups.emplace(m_thread, m_addresses, NameLookups::Reuse::yes);
    m_thread.start();
    m_started = true;
}

void Dialer::stop() {
    if (!std::exchange(m_started, false)) return;
    m_thread.runAndWait([this] {
        m_open.clear();
        m_lookups.reset();
    });
    m_thread.stop();
}

void Dialer::dial(const std::string& url, base::Nanoseconds within, Done done) {
    auto attempt = std::make_shared<std::unique_ptr<Attempt>>(std::make_unique<Attempt>(*this, url, std::move(done)));
    m_thread.post([this, attempt, within] {
        Attempt& made = **attempt;
        m_open.emplace(&made, std::move(*attempt));
        made.begin(within);
    });
}

// It may be in the middle of its own function.
void Dialer::ended(Attempt& attempt) {
    const auto found = m_open.find(&attempt);
    if (found == m_open.end()) return;
    m_thread.post([gone = std::shared_ptr<Attempt>(std::move(found->second))] {});
    m_open.erase(found);
}

}  // namespace raftarium::rpc
