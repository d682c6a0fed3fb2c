// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http2_exchange.h"

#include "cluster/server/rpc/edge/http1_session.h"
#include "cluster/server/rpc/edge/http_policy.h"
#include "cluster/server/rpc/edge/nghttp2_headers.h"

#include <algorithm>
#include <cstring>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

using Known = RequestHeaders::Known;

class Exchange;

class ExchangeStream final : public Http2Stream {
public:
    explicit ExchangeStream(const EdgeContext& context) : m_context(context) {}

    void start(std::shared_ptr<Exchange> exchange) { m_exchange = std::move(exchange); }
    void data(std::string_view bytes) override;
    void inputEnded() override;
    Produced produce(char* out, std::size_t length) override;
    void closed(Http2Session& session) override;
    void send(HttpResponse response);
    void sendHead(const HttpResponse& head);
    void sendPiece(const std::string& piece, std::function<void()> taken);
    void endPieces();

private:
    const EdgeContext m_context;
    std::shared_ptr<Exchange> m_exchange;
    bool m_served = false;
    bool m_answered = false;
    std::string m_body;  // or a piece of it
    std::size_t m_sent = 0;
    bool m_inPieces = false;
    bool m_piecesEnded = false;
    std::function<void()> m_taken;  // runs when the last piece has been sent
};

class Exchange final : public HttpExchange, public std::enable_shared_from_this<Exchange> {
public:
    Exchange(ExchangeStream& stream, EdgeThread& edge, const RequestHeaders& headers,
             std::shared_ptr<const PeerInfo> peer)
        : m_stream(&stream), m_edge(edge) {
        m_request.method = headers.value(Known::method);
        m_request.target = headers.value(Known::path);
        m_request.host = headers.value(headers.has(Known::authority) ? Known::authority : Known::host);
        m_request.headers = headers.all();
        m_request.peer = std::move(peer);
    }
    std::string& body() { return m_request.body; }
    void leave() {
        m_stream = nullptr;
        left();
        ended();
    }

private:
    void send(HttpResponse response) override {
        m_edge.post([self = shared_from_this(), response = std::move(response)]() mutable {
            if (self->m_stream != nullptr) self->m_stream->send(std::move(response));
        });
    }
    void sendHead(HttpResponse head) override {
        if (m_stream != nullptr) m_stream->sendHead(head);
    }
    void sendPiece(std::string piece, std::function<void()> taken) override {
        if (m_stream != nullptr) m_stream->sendPiece(piece, std::move(taken));
    }
    void endPieces() override {
        if (m_stream != nullptr) m_stream->endPieces();
    }

    ExchangeStream* m_stream;  // edge thread; null once it is closed
    EdgeThread& m_edge;
};

void ExchangeStream::data(std::string_view bytes) {
    m_session->consumed(*this, bytes.size());
    if (m_served) return;
    if (m_exchange->body().size() + bytes.size() > m_context.http1->maxBodyBytes) {
        m_served = true;
        return send(HttpResponse::text(413, "Request Entity Too Large\n"));
    }
    m_exchange->body().append(bytes);
}

void ExchangeStream::inputEnded() {
    if (std::exchange(m_served, true)) return;
    serveHttp(*m_context.routes, *m_context.policy, m_exchange);
}

std::vector<nghttp2_nv> headersOf(const std::string& status, const HttpResponse& response) {
    std::vector<nghttp2_nv> headers = {copiedHeader(":status", status)};
    for (const auto& [name, value] : response.headers) {
        headers.push_back(copiedHeader(name, value));
        headers.back().flags = NGHTTP2_NV_FLAG_NONE;  // both are copied
    }
    return headers;
}

void ExchangeStream::send(HttpResponse response) {
    if (m_session == nullptr || std::exchange(m_answered, true)) return;
    const std::string length = std::to_string(response.body.size());
    if (m_exchange->request().method != "HEAD") m_body = std::move(response.body);
    const std::string status = std::to_string(response.status);
    std::vector<nghttp2_nv> headers = headersOf(status, response);
    headers.push_back(copiedHeader("content-length", length));
    if (m_body.empty()) return m_session->submitOnlyHeaders(m_id, headers.data(), headers.size());
    m_session->submitResponse(*this, headers.data(), headers.size());
}

void ExchangeStream::sendHead(const HttpResponse& head) {
    if (m_session == nullptr || std::exchange(m_answered, true)) return;
    m_inPieces = true;
    const std::string status = std::to_string(head.status);
    const std::vector<nghttp2_nv> headers = headersOf(status, head);
    m_session->submitResponse(*this, headers.data(), headers.size());
}

void ExchangeStream::sendPiece(const std::string& piece, std::function<void()> taken) {
    m_body.erase(0, std::exchange(m_sent, 0));
    m_body += piece;
    m_taken = std::move(taken);
    if (m_session != nullptr) m_session->resume(*this);
}

void ExchangeStream::endPieces() {
    m_piecesEnded = true;
    if (m_session != nullptr) m_session->resume(*this);
}

Http2Stream::Produced ExchangeStream::produce(char* out, std::size_t length) {
    using Next = Produced::Next;
    // May give the next piece.
    if (m_sent == m_body.size())
        if (const auto taken = std::exchange(m_taken, nullptr)) taken();
    const std::size_t part = std::min(length, m_body.size() - m_sent);
    std::memcpy(out, m_body.data() + m_sent, part);
    m_sent += part;
    if (m_sent < m_body.size() || m_taken) return {part, Next::more};
    return {part, m_inPieces && !m_piecesEnded ? Next::wait : Next::end};
}

void ExchangeStream::closed(Http2Session&) {
    m_exchange->leave();
    delete this;
}

}  // namespace

Http2Stream* openHttp2Exchange(Http2Session& session, const RequestHeaders& headers) {
    auto stream = std::make_unique<ExchangeStream>(session.context());
    stream->start(std::make_shared<Exchange>(*stream, session.context().edge, headers, session.host().peer()));
    return stream.release();
}

}  // namespace raftarium::rpc
