// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Relay connects one WebSocket to the VNC server. Binary messages pass through unchanged, and text messages belong to
// the app. Sharing one connection keeps pasted text in order with the keys around it. Edge thread only.
#pragma once

#include "cluster/control/fd.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/edge/protocol.h"
#include "cluster/server/rpc/edge/websocket_codec.h"

#include <functional>
#include <string>

namespace raftarium::vnc {

class Relay final : public rpc::Protocol, private rpc::Polled {
public:
    struct Callbacks {
        std::function<void(std::string)> textReceived;
        std::function<void(const Relay&)> destroyed;
    };

    // `server` is a connected, non-blocking socket.
    Relay(rpc::ProtocolHost& host, const rpc::WebSocketCodec::Headers& request, control::Fd server,
          Callbacks callbacks);
    ~Relay() override;

    void sendText(std::string_view text);
    void close();
    bool closed() const { return m_codec.closed(); }

    void receive(std::string_view bytes) override;
    void inputEnded() override { close(); }
    bool wantsInput() const override;
    void produce(std::string& out, std::size_t atMost) override;
    bool closing() const override { return closed() && m_codec.outputBytes() == 0; }
    bool idle() const override { return closed(); }
    void drain() override { close(); }

private:
    void ready(std::uint32_t events) override;
    void writeToServer();
    void updatePolling();
    void disconnectServer();

    rpc::EdgeThread& m_edge;
    rpc::ProtocolHost& m_host;
    rpc::WebSocketCodec m_codec;
    control::Fd m_server;
    const Callbacks m_callbacks;
    std::string m_toServer;
    std::uint32_t m_polledEvents = 0;
};

}  // namespace raftarium::vnc
