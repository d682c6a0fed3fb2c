// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http1_session.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/status.hpp>
#include <boost/beast/http/string_body.hpp>

#include <algorithm>
#include <ctime>
#include <limits>
#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace http = boost::beast::http;

// The shortest end of a chunked body, "0\r\n\r\n". Beast asserts that it sees as many bytes.
constexpr std::size_t kLastChunkBytes = 5;

std::string_view toView(boost::beast::string_view text) { return {text.data(), text.size()}; }

std::string dateText() {
    const std::time_t now = std::time(nullptr);
    std::tm parts = {};
    gmtime_r(&now, &parts);
    char text[64];
    return {text, std::strftime(text, sizeof text, "%a, %d %b %Y %H:%M:%S GMT", &parts)};
}

bool equalsAnyCase(std::string_view one, std::string_view other) {
    return boost::beast::iequals({one.data(), one.size()}, {other.data(), other.size()});
}

// Returns the status with which etcd rejects the request's transfer coding, or 0 if the coding is supported.
int codingError(const http::request_header<>& header) {
    const std::string_view coding = toView(header[http::field::transfer_encoding]);
    if (coding.empty()) return 0;
    if (!equalsAnyCase(coding, "chunked")) return 501;
    return header.version() == 11 ? 0 : 400;
}

// The line with a chunk's size is complete, but not a quoted text in it. Beast waits for its end beyond the line, and
// counts the chunk again each time that it looks.
bool hasOpenQuote(std::string_view input) {
    if (input.starts_with("\r\n")) input.remove_prefix(2);
    const std::string_view line = input.substr(0, input.find("\r\n"));
    bool open = false;
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (line[i] == '"') open = !open;
        if (line[i] == '\\' && open) ++i;
    }
    return open && line.size() < input.size();
}

// "content-type" as "Content-Type", which is how HTTP/1.1 servers write it.
void appendHeader(std::string& out, std::string_view name, std::string_view value) {
    bool first = true;
    for (const char c : name) {
        out += first ? absl::ascii_toupper(static_cast<unsigned char>(c)) : c;
        first = c == '-';
    }
    out += ": ";
    out += value;
    out += "\r\n";
}

bool hasBody(int status) { return status >= 200 && status != 204 && status != 304; }

std::string_view reasonOf(int status) { return toView(http::obsolete_reason(static_cast<http::status>(status))); }

}  // namespace

struct Http1Session::Parser {
    Parser() {
        parser.header_limit(std::numeric_limits<std::uint32_t>::max());  // hasHeader() bounds it
        parser.body_limit(std::numeric_limits<std::uint64_t>::max());    // takeHeader() sets it
    }
    http::request_parser<http::string_body> parser;
};

// --- Exchanges -----------------------------------------------------------------------------------------------------

class Http1Session::Exchange final : public HttpExchange, public std::enable_shared_from_this<Exchange> {
public:
    explicit Exchange(Http1Session& session) : m_session(&session), m_edge(session.m_host.edge()) {}
    HttpRequest& request() { return m_request; }
    // The response has been given to the connection, or nobody is there to read it.
    void forgetSession() {
        m_session = nullptr;
        taken = nullptr;
        ended();
    }
    // The client sends no more. He may still read, but as with Go's server it is taken for his leaving.
    void inputEnded() { left(); }
    void connectionEnded() {
        left();
        forgetSession();
    }

    bool http11 = true;
    bool keepAlive = false;
    bool wantsContinue = false;  // the client waits for "100 Continue" before it sends the body
    std::optional<HttpResponse> response;
    // Of a body in pieces.
    bool inPieces = false;
    bool begun = false;  // its head is sent
    bool piecesEnded = false;
    std::string piece;            // to be sent next
    std::function<void()> taken;  // runs when the last piece has been sent

protected:
    void send(HttpResponse answer) override {
        if (m_edge.onThread()) return take(std::move(answer));
        m_edge.post([self = shared_from_this(), kept = std::make_shared<HttpResponse>(std::move(answer))] {
            self->take(std::move(*kept));
        });
    }
    void sendHead(HttpResponse head) override {
        inPieces = true;
        // Such a client knows the end by that of the connection.
        if (!http11) keepAlive = false;
        take(std::move(head));
    }
    void sendPiece(std::string bytes, std::function<void()> whenTaken) override {
        if (m_session == nullptr) return;
        piece += bytes;
        taken = std::move(whenTaken);
        m_session->answered();
    }
    void endPieces() override {
        piecesEnded = true;
        if (m_session != nullptr) m_session->answered();
    }

private:
    void take(HttpResponse answer) {
        if (m_session == nullptr || response) return;
        response = std::move(answer);
        m_session->answered();
    }

    Http1Session* m_session;  // null when that is gone; edge thread
    EdgeThread& m_edge;
};

// --- The session ---------------------------------------------------------------------------------------------------

Http1Session::Http1Session(ProtocolHost& host, const HttpRoutes& routes, const HttpPolicy& policy,
                           const Http1Options& options)
    : m_host(host), m_routes(routes), m_policy(policy), m_options(options) {}

Http1Session::~Http1Session() {
    for (const auto& exchange : std::exchange(m_open, {})) exchange->connectionEnded();
}

void Http1Session::receive(std::string_view bytes) {
    if (m_successor != nullptr) return m_successor->receive(bytes);
    if (!m_reading) return;
    m_input += bytes;
    readRequests();
}

void Http1Session::inputEnded() {
    if (m_successor != nullptr) return m_successor->inputEnded();
    // Requests that are complete are answered.
    stopReading();
    const std::deque<std::shared_ptr<Exchange>> open = m_open;
    for (const auto& exchange : open) exchange->inputEnded();
    m_host.changed();
}

bool Http1Session::wantsInput() const {
    if (m_successor != nullptr) return m_successor->wantsInput();
    return m_reading && m_open.size() < m_options.maxOpenRequests;
}

bool Http1Session::closing() const {
    if (m_successor != nullptr) return m_successor->closing();
    return !m_reading && m_open.empty() && m_sent == m_sending.size();
}

bool Http1Session::idle() const {
    if (m_successor != nullptr) return m_successor->idle();
    return m_open.empty() && m_input.empty() && m_parser == nullptr && m_sent == m_sending.size();
}

bool Http1Session::receiving() const {
    if (m_successor != nullptr) return m_successor->receiving();
    return m_reading && (m_parser != nullptr || (!m_input.empty() && m_open.size() < m_options.maxOpenRequests));
}

void Http1Session::drain() {
    if (m_successor != nullptr) return m_successor->drain();
    stopReading();
    m_host.changed();
}

void Http1Session::stopReading() {
    m_reading = false;
    m_parser.reset();
    m_input = {};
    if (m_arriving == nullptr) return;
    m_arriving->forgetSession();
    m_open.pop_back();
    m_arriving.reset();
}

void Http1Session::answered() { m_host.changed(); }

// --- Reading -------------------------------------------------------------------------------------------------------

void Http1Session::readRequests() {
    while (m_reading && !m_input.empty() && (m_arriving || m_open.size() < m_options.maxOpenRequests)) {
        if (!readMore()) break;
    }
}

bool Http1Session::readMore() {
    if (m_parser == nullptr) {
        // Some clients send an empty line behind a body.
        m_input.erase(0, std::min(m_input.find_first_not_of("\r\n"), m_input.size()));
        if (m_input.empty()) return false;
        m_parser = std::make_unique<Parser>();
        m_scanned = m_lines = 0;
    }
    auto& parser = m_parser->parser;
    const bool partOfLastChunk = m_input.size() < kLastChunkBytes && m_input.front() == '0';
    if (parser.is_header_done() ? parser.chunked() && partOfLastChunk : !hasHeader()) return false;
    const std::size_t size = parser.is_header_done() ? m_input.size() : m_scanned;
    boost::beast::error_code error;
    const std::size_t taken = parser.put(boost::asio::const_buffer(m_input.data(), size), error);
    m_input.erase(0, taken);
    if (error == http::error::need_more && parser.is_header_done()) {
        // The sizes of chunks, and what follows the last one, must not grow without end either.
        if (m_input.size() > m_options.maxHeaderBytes) {
            error = http::error::header_limit;
        } else if (taken == 0 && hasOpenQuote(m_input)) {
            error = http::error::bad_chunk_extension;
        } else {
            return false;
        }
    }
    // takeHeader() rejects these with etcd's response. Only recent versions of Beast notice them first.
    const bool hasUnsupportedCoding =
        error == http::error::bad_transfer_encoding && m_arriving == nullptr && codingError(parser.get()) != 0;
    if (error == http::error::header_limit) {
        refuse(431, "431 Request Header Fields Too Large");
    } else if (error == http::error::body_limit || error == http::error::buffer_overflow) {
        refuse(413, "413 Request Entity Too Large");
    } else if (error == http::error::bad_field) {
        refuse(400, "400 Bad Request: invalid header name");
    } else if (error == http::error::bad_version) {
        refuse(505, "505 HTTP Version Not Supported: unsupported protocol version");
    } else if (error && !hasUnsupportedCoding) {
        refuse(400, "400 Bad Request");
    } else if (m_arriving == nullptr && (hasUnsupportedCoding || parser.is_header_done()) && !takeHeader()) {
        return false;
    }
    if (m_reading && parser.is_done()) takeRequest();
    return m_reading;
}

// Beast sees a header only when it is complete, so that its errors do not depend on how the bytes arrive.
bool Http1Session::hasHeader() {
    if (!absl::ascii_isalpha(static_cast<unsigned char>(m_input.front()))) {
        refuse(400, "400 Bad Request");
        return false;
    }
    for (; m_scanned < m_input.size() && m_scanned < m_options.maxHeaderBytes; ++m_scanned) {
        if (m_input[m_scanned] != '\n') continue;
        if (m_input[m_scanned - 1] != '\r') {
            refuse(400, "400 Bad Request");
            return false;
        }
        if (m_input[m_scanned - 2] == '\n') {
            ++m_scanned;
            return true;
        }
        if (++m_lines > m_options.maxHeaderLines) break;
    }
    if (m_scanned < m_input.size() || m_scanned == m_options.maxHeaderBytes)
        refuse(431, "431 Request Header Fields Too Large");
    return false;
}

bool Http1Session::takeHeader() {
    const auto& parser = m_parser->parser;
    const auto& message = parser.get();
    m_arriving = std::make_shared<Exchange>(*this);
    m_open.push_back(m_arriving);
    HttpRequest& request = m_arriving->request();
    request.method = toView(message.method_string());
    request.target = toView(message.target());
    request.peer = m_host.peer();
    std::size_t hosts = 0;
    for (const auto& field : message) {
        std::string name(toView(field.name_string()));
        absl::AsciiStrToLower(&name);
        if (name == "host" && ++hosts == 1) request.host = toView(field.value());
        request.headers.emplace_back(std::move(name), toView(field.value()));
    }
    m_arriving->http11 = message.version() == 11;
    m_arriving->keepAlive = parser.is_header_done() && parser.keep_alive();

    const std::string_view expect = request.header("expect");
    const bool absolute =
        equalsAnyCase(request.target.substr(0, 7), "http://") || equalsAnyCase(request.target.substr(0, 8), "https://");
    if (hosts == 0 && m_arriving->http11) {
        refuse(400, "400 Bad Request: missing required Host header");
    } else if (hosts > 1 || !(request.target.starts_with('/') || request.target == "*" || absolute)) {
        refuse(400, "400 Bad Request");
    } else if (const int status = codingError(message); status != 0) {
        refuse(status, status == 501 ? "Unsupported transfer encoding" : "400 Bad Request");
    } else if (!expect.empty() && !equalsAnyCase(expect, "100-continue")) {
        refuse(417, "");
    } else {
        if (absolute) {
            const std::size_t begin = request.target.find("//") + 2;
            const std::size_t end = std::min(request.target.find_first_of("/?", begin), request.target.size());
            request.host = request.target.substr(begin, end - begin);
            request.target = request.target.substr(end);
            if (!request.target.starts_with('/')) request.target.insert(0, 1, '/');
        }
        if (const auto* takeover = m_routes.takeoverFor(request); takeover != nullptr) {
            takeOver(*takeover);
            return false;
        }
        // A takeover reads its body in pieces, so the limit applies only from here on.
        if (parser.content_length().value_or(0) > m_options.maxBodyBytes) {
            refuse(413, "413 Request Entity Too Large");
            return false;
        }
        m_parser->parser.body_limit(m_options.maxBodyBytes);
        m_arriving->wantsContinue = !expect.empty() && m_arriving->http11 && !parser.is_done();
        if (m_arriving->wantsContinue) m_host.changed();
        return true;
    }
    return false;
}

void Http1Session::takeRequest() {
    const std::shared_ptr<Exchange> exchange = std::exchange(m_arriving, nullptr);
    exchange->request().body = std::move(m_parser->parser.get().body());
    exchange->wantsContinue = false;
    m_parser.reset();
    if (!exchange->keepAlive) stopReading();
    serveHttp(m_routes, m_policy, exchange);
}

void Http1Session::takeOver(const HttpRoutes::Takeover& takeover) {
    // Its response would come before theirs.
    if (m_open.size() > 1 || m_sent < m_sending.size()) return refuse(503, "earlier requests are still open");
    HttpTakeover outcome = [&]() -> HttpTakeover {
        try {
            return takeover(m_arriving->request(), m_host);
        } catch (...) {
            return HttpResponse::error(500, reportCurrentException().text);
        }
    }();
    if (outcome.protocol == nullptr) return refuse(std::move(outcome.refusal));
    const std::string rest = std::move(m_input);
    stopReading();
    m_successor = std::move(outcome.protocol);
    if (!rest.empty()) m_successor->receive(rest);
    m_host.changed();
}

void Http1Session::refuse(int status, std::string_view text) { refuse(HttpResponse::text(status, std::string(text))); }

// Answers in place of a handler. Where the next request would begin is unknown, so that nothing more is read.
void Http1Session::refuse(HttpResponse response) {
    const auto exchange = m_arriving ? m_arriving : std::make_shared<Exchange>(*this);
    stopReading();
    m_open.push_back(exchange);
    exchange->keepAlive = false;
    exchange->wantsContinue = false;
    exchange->response = std::move(response);
    m_host.changed();
}

// --- Writing -------------------------------------------------------------------------------------------------------

void Http1Session::produce(std::string& out, std::size_t atMost) {
    if (m_successor != nullptr) return m_successor->produce(out, atMost);
    std::size_t left = atMost;
    while (left > 0) {
        if (m_sent == m_sending.size()) {
            m_sending = {};
            m_sent = 0;
            if (m_open.empty() || !takeNext(m_open.front())) break;
        }
        const std::size_t part = std::min(left, m_sending.size() - m_sent);
        out.append(m_sending, m_sent, part);
        m_sent += part;
        left -= part;
    }
}

// What is sent next of the first response. False: it has nothing yet.
bool Http1Session::takeNext(const std::shared_ptr<Exchange>& exchange) {
    const std::shared_ptr<Exchange> first = exchange;
    if (!first->response) {
        if (!std::exchange(first->wantsContinue, false)) return false;
        m_sending = "HTTP/1.1 100 Continue\r\n\r\n";
        return true;
    }
    if (!std::exchange(first->begun, true)) {
        startResponse(*first);
        if (first->inPieces) return true;
    } else {
        // May give the next piece.
        if (const auto taken = std::exchange(first->taken, nullptr)) taken();
        if (!first->piece.empty()) {
            const std::string piece = std::exchange(first->piece, {});
            m_sending = first->http11 ? absl::StrCat(absl::Hex(piece.size()), "\r\n", piece, "\r\n") : piece;
            return true;
        }
        if (!first->piecesEnded) return false;
        if (first->http11) m_sending = "0\r\n\r\n";
    }
    first->forgetSession();
    m_open.pop_front();
    // Requests that came while too many were open.
    readRequests();
    return true;
}

void Http1Session::startResponse(Exchange& exchange) {
    HttpResponse& response = *exchange.response;
    const bool last = !m_reading && m_open.size() == 1;
    m_sending = exchange.http11 ? "HTTP/1.1 " : "HTTP/1.0 ";
    m_sending += std::to_string(response.status) + ' ';
    m_sending += reasonOf(response.status);
    m_sending += "\r\n";
    for (const auto& [name, value] : response.headers) appendHeader(m_sending, name, value);
    appendHeader(m_sending, "date", dateText());
    if (exchange.inPieces) {
        if (exchange.http11) appendHeader(m_sending, "transfer-encoding", "chunked");
    } else if (hasBody(response.status)) {
        appendHeader(m_sending, "content-length", std::to_string(response.body.size()));
    }
    if (!exchange.keepAlive || last) {
        if (exchange.http11) appendHeader(m_sending, "connection", "close");
    } else if (!exchange.http11) {
        appendHeader(m_sending, "connection", "keep-alive");
    }
    m_sending += "\r\n";
    if (exchange.inPieces) return;
    if (exchange.request().method != "HEAD" && hasBody(response.status)) m_sending += response.body;
}

}  // namespace raftarium::rpc
