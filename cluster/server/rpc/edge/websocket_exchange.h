// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Presents a WebSocket to an HTTP handler as an ordinary exchange. The body of the response, or each piece of it,
// becomes one text message, and the end of the response closes the WebSocket. Status and headers are dropped, because
// the handshake has already been answered. Edge thread only, except for respond().
#pragma once

#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/edge/protocol.h"
#include "cluster/server/rpc/edge/websocket_codec.h"

#include <functional>
#include <memory>
#include <string>

namespace raftarium::rpc {

bool isWebSocketUpgrade(const HttpRequest& request);

class WebSocketExchange final : public HttpExchange, public std::enable_shared_from_this<WebSocketExchange> {
public:
    // `host` and `codec` must stay valid until disconnect().
    WebSocketExchange(ProtocolHost& host, WebSocketCodec& codec) : m_edge(host.edge()), m_host(host), m_codec(&codec) {}

    // Asks the handler for its next piece. A client that does not read therefore holds the handler back.
    void outputTaken();
    // Cancels the handler and ignores whatever it still sends.
    void disconnect();

private:
    void send(HttpResponse response) override;
    void sendHead(HttpResponse) override {}
    void sendPiece(std::string piece, std::function<void()> taken) override;
    void endPieces() override;

    EdgeThread& m_edge;
    ProtocolHost& m_host;
    WebSocketCodec* m_codec;  // null once disconnected
    std::function<void()> m_taken;
};

}  // namespace raftarium::rpc
