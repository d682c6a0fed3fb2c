// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/gateway_websocket.h"

#include "cluster/server/rpc/http/gateway_call.h"
#include "cluster/server/rpc/http/gateway_responses.h"
#include "cluster/server/rpc/http/json_messages.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>

#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

// The socket is not read while this much input waits for the call, or this much output waits for the client.
constexpr std::size_t kWebSocketBacklogBytes = 64 << 10;
constexpr int kWebSocketMessagesPerTurn = 256;

// Browsers cannot set headers on a WebSocket, so they send a cookie or the subprotocols "Bearer" and TOKEN.
std::string webSocketToken(const HttpRequest& request) {
    const std::vector<std::string> cookies = absl::StrSplit(std::string(request.header("cookie")), ';');
    for (const std::string& cookie : cookies) {
        absl::string_view value = absl::StripAsciiWhitespace(cookie);
        if (absl::ConsumePrefix(&value, "token=")) return std::string(value);
    }
    const std::pair<std::string, std::string> protocols =
        absl::StrSplit(std::string(request.header("sec-websocket-protocol")), absl::MaxSplits("Bearer,", 1));
    return std::string(absl::StripAsciiWhitespace(protocols.second));
}

WebSocketCodec::Headers handshakeHeaders(const HttpRequest& request) {
    if (!request.header("sec-websocket-protocol").starts_with("Bearer")) return {};
    return {{"Sec-WebSocket-Protocol", "Bearer"}};
}

struct WebSocketBatch {
    std::string text;  // after parsing, the start of a request that is still incomplete
    std::vector<std::string> requests;
    CallStatus status;  // of the first request that was rejected
};

void parseBatch(WebSocketBatch& batch, const GatewayRoute& route, std::size_t textBytesMax, std::size_t bytesMax) {
    const bool many = route.method->kind == MethodKind::bidirectional;
    JsonRequests reader(batch.text);
    while (reader.hasNext() && (many || batch.requests.empty())) {
        auto next = reader.next(*route.request);
        if (!next) {
            batch.status = {many ? StatusCode::unknown : StatusCode::invalidArgument, next.error().text};
            return;
        }
        batch.status = checkMessageSize((*next)->size(), bytesMax);
        if (!batch.status.ok()) return;
        batch.requests.push_back(std::move(**next));
    }
    batch.text = std::string(reader.unread());
    absl::StripLeadingAsciiWhitespace(&batch.text);
    if (batch.text.size() > textBytesMax)
        batch.status = {StatusCode::resourceExhausted,
                        absl::StrCat("the JSON text is longer than ", textBytesMax, " bytes")};
}

class GatewayWebSocket final : public Protocol {
public:
    GatewayWebSocket(ProtocolHost& host, GatewayContext& context, const HttpRequest& request, WebSocketCall call)
        : m_host(host),
          m_context(context),
          m_call(std::move(call)),
          m_codec(request.headers, handshakeHeaders(request), m_call.textBytesMax),
          m_exchange(std::make_shared<WebSocketExchange>(host, m_codec)),
          m_nextRead(context.edge) {
        if (std::string token = webSocketToken(request); !token.empty()) m_call.info.token = std::move(token);
        if (m_call.route == nullptr) reject(HttpResponse::error(404, "Not Found"));
    }
    ~GatewayWebSocket() override {
        *m_self = nullptr;
        m_exchange->disconnect();
    }

    void receive(std::string_view bytes) override {
        m_codec.receive(bytes);
        read();
    }
    void inputEnded() override {
        m_codec.close();
        m_host.changed();
    }
    bool wantsInput() const override {
        return !m_codec.closed() && m_codec.inputBytes() < kWebSocketBacklogBytes &&
               m_codec.outputBytes() < kWebSocketBacklogBytes;
    }
    void produce(std::string& out, std::size_t atMost) override {
        if (m_codec.closed()) m_exchange->disconnect();
        if (m_codec.outputBytes() == 0) m_exchange->outputTaken();
        m_codec.takeOutput(out, atMost);
    }
    bool closing() const override { return m_codec.closed() && m_codec.outputBytes() == 0; }
    bool idle() const override { return !m_started || m_codec.closed(); }
    void drain() override {
        if (!m_started) m_codec.close();
    }

private:
    void readSoon() {
        m_nextRead.start(0, [this] { read(); });
    }

    // Takes further messages only after the call has read the earlier ones.
    void read() {
        m_host.changed();
        if (m_parsing || (m_wantsRequests && m_stream && m_stream->hasUnread())) return;
        int count = 0;
        for (; count < kWebSocketMessagesPerTurn; ++count) {
            const std::optional<std::string> message = m_codec.nextMessage();
            if (!message) break;
            if (m_wantsRequests) absl::StrAppend(&m_text, *message, "\n");
        }
        if (count == 0) return;
        if (m_wantsRequests) return parse();
        readSoon();
    }

    void parse() {
        m_parsing = true;
        const auto batch = std::make_shared<WebSocketBatch>();
        batch->text = std::exchange(m_text, {});
        const auto done = [&context = m_context, self = m_self, batch](const CallStatus& failure) {
            if (!failure.ok()) batch->status = failure;
            context.onEdge([self, batch] {
                if (*self != nullptr) (*self)->parsed(std::move(*batch));
            });
        };
        m_context.convert(
            batch->text.size(),
            [batch, done, route = m_call.route, textMax = m_call.textBytesMax, messageMax = m_call.messageBytesMax] {
                parseBatch(*batch, *route, textMax, messageMax);
                done({});
            },
            done);
    }

    void parsed(WebSocketBatch batch) {
        m_parsing = false;
        readSoon();
        if (!batch.requests.empty()) deliver(std::move(batch.requests));
        if (!m_wantsRequests) return;
        if (batch.status.ok()) {
            m_text = std::move(batch.text);
        } else if (m_stream && (batch.status.code == StatusCode::unknown)) {
            // As in etcd, malformed JSON ends the requests of a running stream, and its responses continue.
            m_wantsRequests = false;
            m_stream->halfClose();
        } else {
            HttpResponse response = gatewayError(batch.status);
            if (m_stream) response.body = gatewayStreamError(batch.status);
            reject(std::move(response));
        }
    }

    void deliver(std::vector<std::string> requests) {
        const GatewayRoute& route = *m_call.route;
        m_wantsRequests = route.method->kind == MethodKind::bidirectional;
        if (!std::exchange(m_started, true)) {
            if (route.method->kind == MethodKind::unary)
                return GatewayCall::start(m_context, route, m_exchange, m_call.info, std::move(requests.front()));
            m_stream = std::make_shared<GatewayStream>(m_context, route, m_exchange);
            m_stream->open(m_call.info, [self = m_self] {
                if (*self != nullptr) (*self)->readSoon();
            });
        }
        m_stream->send(std::move(requests));
        if (!m_wantsRequests) m_stream->halfClose();
    }

    void reject(HttpResponse response) {
        m_wantsRequests = false;
        m_exchange->respond(std::move(response));
    }

    ProtocolHost& m_host;
    GatewayContext& m_context;
    WebSocketCall m_call;
    WebSocketCodec m_codec;
    const std::shared_ptr<WebSocketExchange> m_exchange;
    std::shared_ptr<GatewayStream> m_stream;  // null for a unary call
    EdgeTimer m_nextRead;
    std::string m_text;  // received and not yet parsed
    bool m_started = false;
    bool m_parsing = false;
    bool m_wantsRequests = true;  // otherwise messages are discarded, and only control frames matter
    const std::shared_ptr<GatewayWebSocket*> m_self = std::make_shared<GatewayWebSocket*>(this);  // for callbacks
};

}  // namespace

std::unique_ptr<Protocol> openGatewayWebSocket(ProtocolHost& host, GatewayContext& context, const HttpRequest& request,
                                               WebSocketCall call) {
    return std::make_unique<GatewayWebSocket>(host, context, request, std::move(call));
}

}  // namespace raftarium::rpc
