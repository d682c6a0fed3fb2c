// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/gateway_call.h"

#include "cluster/server/rpc/http/gateway_responses.h"
#include "cluster/server/rpc/http/json_messages.h"

#include <utility>

namespace raftarium::rpc {
namespace {

const CallStatus kGatewayDeadlineExceeded{StatusCode::deadlineExceeded, "context deadline exceeded"};
const CallStatus kGatewayCanceled{StatusCode::cancelled, "context canceled"};
const CallStatus kResponseTooDeep{StatusCode::internal, "the response is nested too deeply to encode as JSON"};

}  // namespace

// --- Unary ---------------------------------------------------------------------------------------------------------

GatewayCall::GatewayCall(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange)
    : UnaryCall(context.edge),
      m_context(context),
      m_route(route),
      m_exchange(std::move(exchange)),
      m_began(context.edge.now()),
      m_deadline(context.edge) {
    m_context.live.fetch_add(1, std::memory_order_relaxed);
}

GatewayCall::~GatewayCall() { m_context.live.fetch_sub(1, std::memory_order_release); }

void GatewayCall::start(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange, CallInfo info,
                        std::string request) {
    auto* call = new GatewayCall(context, route, exchange);
    call->m_info = std::move(info);
    call->m_request = std::move(request);
    if (context.figures != nullptr) {
        context.figures->started(*route.method, call->m_info);
        context.figures->received(*route.method);
        context.figures->bytesReceived(call->m_request.size());
    }
    if (call->m_info.deadline != 0) {
        call->m_deadline.start(call->m_info.deadline - call->m_began, [call] {
            call->answer(kGatewayDeadlineExceeded, {});
            call->abandon();
        });
    }
    exchange->whenLeft([call] { call->abandon(); });
    if (CallStatus refused = context.methods.admit(*route.method, call->m_info); !refused.ok())
        return call->fail(std::move(refused));
    context.methods.handle(*call);
}

void GatewayCall::deliver(const CallStatus& status, Payload&& response) {
    answer(status, std::move(response));
    delete this;
}

void GatewayCall::answer(const CallStatus& status, Payload&& response) {
    const HttpExchangePtr exchange = std::exchange(m_exchange, nullptr);
    if (exchange == nullptr) return;
    m_deadline.stop();
    exchange->whenLeft(nullptr);
    if (m_context.figures != nullptr) {
        m_context.figures->handled(*m_route.method, status.code, m_edge.now() - m_began);
        if (status.ok()) {
            m_context.figures->sent(*m_route.method);
            m_context.figures->bytesSent(response.size());
        }
    }
    if (!status.ok()) return exchange->respond(gatewayError(status));
    const std::size_t size = response.size();
    const auto bytes = std::make_shared<std::string>(std::move(response).joined());
    m_context.convert(
        size,
        [exchange, bytes, type = m_route.response] {
            HttpResponse answer = gatewayResponse();
            const bool written = appendJson(*type, *bytes, answer.body);
            exchange->respond(written ? std::move(answer) : gatewayError(kResponseTooDeep));
        },
        [exchange](const CallStatus& failure) { exchange->respond(gatewayError(failure)); });
}

// --- Streams -------------------------------------------------------------------------------------------------------

GatewayStream::GatewayStream(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange)
    : m_context(context), m_route(route), m_exchange(exchange), m_began(context.edge.now()), m_deadline(context.edge) {}

void GatewayStream::start(const CallInfo& info, std::vector<std::string> requests) {
    open(info, nullptr);
    send(std::move(requests));
    halfClose();
}

void GatewayStream::open(const CallInfo& info, std::function<void()> onAllRead) {
    m_onAllRead = std::move(onAllRead);
    const HttpExchangePtr exchange = m_exchange.lock();
    exchange->whenLeft([self = shared_from_this()] { self->end(kGatewayCanceled); });
    if (m_context.figures != nullptr) m_context.figures->started(*m_route.method, info);
    if (info.deadline != 0) m_deadline.start(info.deadline - m_began, [this] { end(kGatewayDeadlineExceeded); });
    m_stream = std::make_unique<InnerStream>(m_context.edge, m_context.methods, *m_route.method, info,
                                             static_cast<InnerStream::Client&>(*this));
}

void GatewayStream::send(std::vector<std::string> requests) {
    if (!m_stream) return;
    for (std::string& request : requests) m_stream->send(std::move(request));
}

void GatewayStream::halfClose() {
    if (m_stream) m_stream->halfClose();
}

void GatewayStream::allRead() {
    if (m_onAllRead) m_onAllRead();
}

void GatewayStream::received(Payload message) {
    if (m_context.figures != nullptr) {
        m_context.figures->sent(*m_route.method);
        m_context.figures->bytesSent(message.size());
    }
    const std::size_t size = message.size();
    const auto bytes = std::make_shared<std::string>(std::move(message).joined());
    m_converting = shared_from_this();
    m_context.convert(
        size,
        [this, bytes] {
            std::string line = R"({"result":)";
            const bool written = appendJson(*m_route.response, *bytes, line);
            line += "}\n";
            m_context.onEdge([this, written, line = std::move(line)]() mutable {
                const auto self = std::exchange(m_converting, nullptr);
                if (written) return writeLine(std::move(line));
                end(kResponseTooDeep);
            });
        },
        [weak = weak_from_this(), &context = m_context](const CallStatus& failure) {
            context.onEdge([weak, failure] {
                const auto self = weak.lock();
                if (self == nullptr) return;
                self->m_converting = nullptr;
                self->end(failure);
            });
        });
}

void GatewayStream::writeLine(std::string line) {
    const HttpExchangePtr exchange = m_exchange.lock();
    if (m_ended || exchange == nullptr) return;
    if (!std::exchange(m_opened, true)) exchange->open(gatewayResponse());
    exchange->write(std::move(line), [self = shared_from_this()] {
        if (self->m_stream) self->m_stream->next();
    });
}

void GatewayStream::ended(const CallStatus& status) { end(status); }

void GatewayStream::end(const CallStatus& status) {
    if (std::exchange(m_ended, true)) return;
    const auto self = shared_from_this();  // the exchange may release its reference
    m_stream.reset();
    m_deadline.stop();
    if (m_context.figures != nullptr)
        m_context.figures->handled(*m_route.method, status.code, m_context.edge.now() - m_began);
    const HttpExchangePtr exchange = m_exchange.lock();
    if (exchange == nullptr) return;
    exchange->whenLeft(nullptr);
    if (!m_opened) {
        HttpResponse answer = status.ok() ? gatewayResponse() : gatewayError(status);
        if (!status.ok()) answer.body = gatewayStreamError(status);
        return exchange->respond(std::move(answer));
    }
    if (status.ok()) return exchange->finish();
    exchange->write(gatewayStreamError(status), [exchange = m_exchange] {
        if (const HttpExchangePtr open = exchange.lock()) open->finish();
    });
}

}  // namespace raftarium::rpc
