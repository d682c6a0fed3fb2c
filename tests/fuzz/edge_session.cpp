// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/fuzz/edge_session.h"

#include "cluster/server/rpc/edge/http1_session.h"
#include "tests/fuzz/fuzz_target.h"

#include <map>

namespace raftarium::fuzz {
namespace {

rpc::EdgeThread& edgeThread() {
    static rpc::EdgeThread* const edge = [] {
        auto* thread = new rpc::EdgeThread("edge");
        thread->start();
        return thread;
    }();
    return *edge;
}

// Sends each message back before it reads the next one.
class EchoStream final : public rpc::StreamCall {
    void opened() override { read(); }
    void received(std::string_view message) override { write(std::string(message)); }
    void halfClosed() override { finish({}); }
    void written() override { read(); }
};

// In two parts, each longer than a frame.
rpc::Payload largeAnswer() {
    static const auto kTail = std::make_shared<const std::string>(18'000, 't');
    return {std::string(20'000, 'h'), kTail};
}

std::uint32_t bigEndian(std::string_view bytes) {
    std::uint32_t out = 0;
    for (const char byte : bytes) out = out << 8 | static_cast<std::uint8_t>(byte);
    return out;
}

}  // namespace

EdgeSession::EdgeSession() {
    const auto unary = [this](const char* path, rpc::Method::Handler handler) {
        rpc::Method method;
        method.path = path;
        method.handle = std::move(handler);
        m_methods.add(std::move(method));
    };
    unary("/f.F/Echo", [](rpc::UnaryCall& call) { call.reply(rpc::Payload(std::string(call.request()))); });
    unary("/f.F/Fail", [](rpc::UnaryCall& call) {
        call.fail(rpc::CallStatus{rpc::StatusCode::aborted, "50 % \xc3\xa4"});
    });
    unary("/f.F/Later", [this](rpc::UnaryCall& call) { m_laterCalls.push_back(&call); });
    rpc::Method stream;
    stream.path = "/f.F/Stream";
    stream.kind = rpc::MethodKind::bidirectional;
    stream.open = [] { return std::make_unique<EchoStream>(); };
    m_methods.add(std::move(stream));
    m_routes.add("/now", {"GET", "POST"}, [](const rpc::HttpExchangePtr& exchange) {
        exchange->respond(rpc::HttpResponse::text(200, exchange->request().body));
    });
    m_routes.add("/later", {}, [this](const rpc::HttpExchangePtr& exchange) { m_laterExchanges.push_back(exchange); });
    rpc::EdgeContext context{.edge = edgeThread(), .limits = {}};
    context.opener = &m_opener;
    context.methods = &m_methods;
    context.unaryCalls = &m_unaryCalls;
    context.streams = &m_streams;
    context.routes = &m_routes;
    context.policy = &m_policy;
    static const rpc::Http1Options kHttp1;
    context.http1 = &kHttp1;
    context.limits.receiveMessageBytesMax = kMessageBytesMax;
    context.limits.concurrentStreamsMax = 20;
    m_session = std::make_unique<rpc::Http2Session>(context, *this);
    produce();
}

EdgeSession::~EdgeSession() {
    m_session.reset();
    answerLater();
    if (m_unaryCalls.live() != 0 || m_streams.live() != 0) finding("calls outlive their connection and their handler");
}

void EdgeSession::onEdge(const std::function<void()>& work) { edgeThread().runAndWait(work); }

rpc::EdgeThread& EdgeSession::edge() { return edgeThread(); }

bool EdgeSession::receive(std::string_view bytes) {
    if (m_session->closing()) return false;
    // A client that is owed too much already is read again when handlers have answered.
    if (!m_session->wantsInput()) answerLater();
    m_session->receive(bytes);
    produce();
    return !m_session->closing();
}

void EdgeSession::inputEnded() {
    if (m_session->closing()) return;
    m_session->inputEnded();
    produce();
}

void EdgeSession::drain() {
    if (m_session->closing()) return;
    m_session->drain();
    produce();
}

void EdgeSession::answerLater() {
    for (rpc::UnaryCall* call : std::exchange(m_laterCalls, {})) call->reply(largeAnswer());
    for (const rpc::HttpExchangePtr& exchange : std::exchange(m_laterExchanges, {}))
        exchange->respond(rpc::HttpResponse::text(200, "later"));
    if (m_session != nullptr) produce();
}

void EdgeSession::produce() {
    for (std::size_t before = m_output.size() + 1; before != m_output.size();) {
        before = m_output.size();
        std::string piece;
        m_session->produce(piece, 16 << 10);
        m_output += piece;
        if (m_output.size() > 64 << 20) finding("the output has no end");
    }
}

std::string frame(std::uint8_t type, std::uint8_t flags, std::uint32_t stream, std::string_view payload) {
    std::string out;
    for (const int shift : {16, 8, 0}) out.push_back(static_cast<char>(payload.size() >> shift));
    out.push_back(static_cast<char>(type));
    out.push_back(static_cast<char>(flags));
    for (const int shift : {24, 16, 8, 0}) out.push_back(static_cast<char>(stream >> shift));
    return out.append(payload);
}

std::string headerBlock(const std::vector<std::pair<std::string_view, std::string_view>>& headers) {
    std::string out;
    for (const auto& [name, value] : headers) {
        out.push_back('\x10');  // never indexed, with a name of its own (RFC 7541, 6.2.3)
        for (const std::string_view text : {name, value}) {
            if (text.size() > 126) finding("a seed's header is too long");
            out.push_back(static_cast<char>(text.size()));
            out.append(text);
        }
    }
    return out;
}

std::string callHeaders(std::string_view path) {
    return headerBlock({{":method", "POST"},
                        {":scheme", "http"},
                        {":path", path},
                        {":authority", "x"},
                        {"content-type", "application/grpc"}});
}

std::string message(std::string_view text) {
    std::string out(1, '\0');
    for (const int shift : {24, 16, 8, 0}) out.push_back(static_cast<char>(text.size() >> shift));
    return out.append(text);
}

std::vector<SentFrame> framesOf(std::string_view output) {
    constexpr std::uint8_t kData = 0, kHeaders = 1, kReset = 3, kEndStream = 1;
    std::vector<SentFrame> out;
    std::map<std::uint32_t, bool> ended;
    while (!output.empty()) {
        if (output.size() < 9) finding("the output ends in a frame's header");
        const std::uint32_t length = bigEndian(output.substr(0, 3));
        if (length > 16384) finding("a frame is longer than clients allow");
        if (output.size() < 9 + length) finding("the output ends in a frame");
        const SentFrame sent{static_cast<std::uint8_t>(output[3]), static_cast<std::uint8_t>(output[4]),
                             bigEndian(output.substr(5, 4)), output.substr(9, length)};
        output.remove_prefix(9 + length);
        if (sent.type == kData || sent.type == kHeaders) {
            if (ended[sent.stream]) finding("a frame stands behind the end of its stream");
            if ((sent.flags & kEndStream) != 0) ended[sent.stream] = true;
        }
        if (sent.type == kReset) ended[sent.stream] = true;
        out.push_back(sent);
    }
    return out;
}

}  // namespace raftarium::fuzz
