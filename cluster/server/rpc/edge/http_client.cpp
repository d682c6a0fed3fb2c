// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http_client.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kRequestsAhead = 16;
constexpr std::size_t kAnswerBytesMax = 64 << 20;
constexpr base::Nanoseconds kDialWithin = 2 * base::kSecond;
constexpr base::Nanoseconds kLookForLate = 100 * base::kMillisecond;

}  // namespace

class HttpClient::Session final : public Protocol, Http1ResponseReader::Sink {
public:
    Session(ProtocolHost& host, HttpClient& client) : m_host(host), m_client(&client), m_reader(*this) {}
    ~Session() override {
        if (m_client != nullptr) m_client->sessionEnded(m_host.remoteError());
    }
    void changed() { m_host.changed(); }
    void forgetClient() {
        m_client = nullptr;
        close();
    }

    void receive(std::string_view bytes) override {
        if (!m_closing && !m_reader.receive(bytes)) close();
    }
    void inputEnded() override {
        if (!m_closing) m_reader.inputEnded();
        close();
    }
    bool wantsInput() const override { return !m_closing; }
    void produce(std::string& out, std::size_t atMost) override {
        if (m_client != nullptr && !m_closing) m_client->produce(out, atMost);
    }
    bool closing() const override { return m_closing; }
    bool idle() const override { return false; }
    void drain() override { close(); }

private:
    void responseBegan(const Http1ResponseHead& head) override { m_answer.head = head; }
    void responseContent(std::string_view part) override {
        if (m_answer.body.size() + part.size() > kAnswerBytesMax) return close();
        m_answer.body += part;
    }
    void responseEnded() override {
        if (m_closing) return;
        if (m_answer.head.close) close();
        if (m_client != nullptr) m_client->answered(std::exchange(m_answer, HttpAnswer()));
    }
    void close() {
        if (std::exchange(m_closing, true)) return;
        m_host.changed();
    }

    ProtocolHost& m_host;
    HttpClient* m_client;  // null: it does not care any more
    Http1ResponseReader m_reader;
    HttpAnswer m_answer;
    bool m_closing = false;
};

HttpClient::HttpClient(ClientConnections& connections)
    : m_connections(connections), m_timer(connections.edge()), m_self(std::make_shared<HttpClient*>(this)) {}

HttpClient::~HttpClient() {
    *m_self = nullptr;
    if (m_session != nullptr) m_session->forgetClient();
}

void HttpClient::setUrl(const std::string& url) {
    if (url == m_url) return;
    m_url = url;
    if (m_session != nullptr) close("the member's URL has changed");
}

void HttpClient::ask(std::string request, base::Nanoseconds within, Done done) {
    m_waiting.push_back({std::move(request), m_connections.edge().now() + within, std::move(done)});
    if (!m_timer.pending()) m_timer.start(kLookForLate, [this] { look(); });
    if (m_session != nullptr)
        m_session->changed();
    else
        connect();
}

void HttpClient::connect() {
    if (std::exchange(m_connecting, true)) return;
    const auto self = m_self;
    m_connections.open(
        m_url, kDialWithin,
        [self](ProtocolHost& host) -> std::unique_ptr<Protocol> {
            HttpClient* const client = *self;
            if (client == nullptr) return std::make_unique<ClosedProtocol>();
            auto session = std::make_unique<Session>(host, *client);
            client->m_session = session.get();
            client->m_connecting = false;
            return session;
        },
        [self](const std::string& why) {
            if (*self == nullptr) return;
            (*self)->m_connecting = false;
            (*self)->failAll(std::exchange((*self)->m_waiting, {}), why);
        });
}

void HttpClient::produce(std::string& out, std::size_t atMost) {
    while (!m_waiting.empty() && m_sent.size() < kRequestsAhead && out.size() < atMost) {
        out += m_waiting.front().request;
        m_sent.push_back(std::move(m_waiting.front()));
        m_waiting.pop_front();
    }
}

void HttpClient::answered(HttpAnswer answer) {
    if (m_sent.empty()) return;  // nobody asked
    const Call call = std::move(m_sent.front());
    m_sent.pop_front();
    const bool last = answer.head.close;
    // What was sent behind it is not answered any more, and was not done.
    if (last) {
        std::move(m_sent.rbegin(), m_sent.rend(), std::front_inserter(m_waiting));
        m_sent.clear();
    }
    if (!m_waiting.empty() && m_session != nullptr) m_session->changed();
    if (call.done) call.done(std::move(answer));
}

void HttpClient::sessionEnded(const std::string& remoteError) {
    m_session = nullptr;
    failAll(std::exchange(m_sent, {}),
            remoteError.empty() ? "the connection closed before a response arrived" : remoteError);
    if (!m_waiting.empty() && m_session == nullptr) connect();
}

void HttpClient::close(const std::string& why) {
    if (m_session != nullptr) std::exchange(m_session, nullptr)->forgetClient();
    std::deque<Call> calls = std::exchange(m_sent, {});
    std::move(m_waiting.begin(), m_waiting.end(), std::back_inserter(calls));
    m_waiting.clear();
    failAll(std::move(calls), why);
}

void HttpClient::failAll(std::deque<Call> calls, const std::string& why) {
    if (calls.empty()) return;
    m_connections.edge().post([kept = std::make_shared<std::deque<Call>>(std::move(calls)), why] {
        for (const Call& call : *kept) call.done(base::Error{base::Errc::unavailable, why});
    });
}

void HttpClient::look() {
    const base::Nanoseconds now = m_connections.edge().now();
    const auto late = [now](const Call& call) { return call.deadline <= now; };
    // An answer that does not come keeps all behind it from coming.
    if (std::any_of(m_sent.begin(), m_sent.end(), late)) {
        if (m_session != nullptr) std::exchange(m_session, nullptr)->forgetClient();
        failAll(std::exchange(m_sent, {}), "timed out waiting for a response");
        if (!m_waiting.empty()) connect();
    }
    std::deque<Call> given;
    for (auto it = m_waiting.begin(); it != m_waiting.end();) {
        if (!late(*it)) {
            ++it;
            continue;
        }
        given.push_back(std::move(*it));
        it = m_waiting.erase(it);
    }
    failAll(std::move(given), "timed out while connecting");
    if (open() > 0) m_timer.start(kLookForLate, [this] { look(); });
}

std::string httpRequest(std::string_view method, std::string_view target, const HttpHeaders& headers,
                        std::string_view body) {
    std::string out;
    out.reserve(512 + body.size());
    out.append(method).append(" ").append(target).append(" HTTP/1.1\r\n");
    for (const auto& [name, value] : headers) out.append(name).append(": ").append(value).append("\r\n");
    if (method != "GET" || !body.empty())
        out.append("Content-Length: ").append(std::to_string(body.size())).append("\r\n");
    return out.append("\r\n").append(body);
}

}  // namespace raftarium::rpc
