// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These classes present JSON requests to the handlers, as GrpcUnary and GrpcStream do for gRPC. Edge thread only.
#pragma once

#include "cluster/server/rpc/call/inner_call.h"
#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/http/gateway_context.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::rpc {

// A unary call. It deletes itself when its handler has ended it.
class GatewayCall final : public UnaryCall {
public:
    static void start(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange, CallInfo info,
                      std::string request);

private:
    GatewayCall(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange);
    ~GatewayCall() override;
    void deliver(const CallStatus& status, Payload&& response) override;
    void answer(const CallStatus& status, Payload&& response);

    GatewayContext& m_context;
    const GatewayRoute& m_route;
    HttpExchangePtr m_exchange;  // null once the response has been sent
    base::Nanoseconds m_began = 0;
    EdgeTimer m_deadline;
};

// A streaming call whose responses are lines of JSON. The exchange owns it.
class GatewayStream final : public std::enable_shared_from_this<GatewayStream>, private InnerStream::Client {
public:
    GatewayStream(GatewayContext& context, const GatewayRoute& route, HttpExchangePtr exchange);
    // Starts the call for an HTTP request, whose body holds all of the client's messages.
    void start(const CallInfo& info, std::vector<std::string> requests);

    // These steps replace start() when messages keep arriving. `onAllRead` runs whenever hasUnread() becomes false.
    void open(const CallInfo& info, std::function<void()> onAllRead);
    void send(std::vector<std::string> requests);
    void halfClose();
    bool hasUnread() const { return m_stream && m_stream->hasUnread(); }

private:
    void received(Payload message) override;
    void ended(const CallStatus& status) override;
    void allRead() override;
    void writeLine(std::string line);
    void end(const CallStatus& status);

    GatewayContext& m_context;
    const GatewayRoute& m_route;
    const std::weak_ptr<HttpExchange> m_exchange;
    std::unique_ptr<InnerStream> m_stream;
    std::function<void()> m_onAllRead;
    base::Nanoseconds m_began = 0;
    EdgeTimer m_deadline;
    bool m_opened = false;  // the response headers have been sent
    bool m_ended = false;
    std::shared_ptr<GatewayStream> m_converting;  // keeps this alive while the worker thread encodes a line
};

}  // namespace raftarium::rpc
