// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One client's connection after its handshake: it reads and decrypts what arrives, finds out what is spoken, and writes
// what the protocol has ready, gathered into as few writes as it can. Edge thread only.
#pragma once

#include "cluster/common/tls/server_context.h"
#include "cluster/server/rpc/edge/edge_context.h"
#include "cluster/server/rpc/edge/protocol.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::rpc {

class Http2Session;

class Connection final : public Polled, public ProtocolHost, public Task {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        // Nothing of it is open any more. It must be destroyed later than this returns.
        virtual void ended(Connection& connection) = 0;
    };
    // The socket is its own from now on. `ssl` is null on a connection without TLS. `http2`: ALPN said so.
    Connection(const EdgeContext& context, Owner& owner, int socket, tls::SslPtr ssl,
               std::shared_ptr<const PeerInfo> peer, bool http2);
    ~Connection() override;

    void begin();
    // As the client: it speaks what `make` returns.
    using MakeProtocol = std::function<std::unique_ptr<Protocol>(ProtocolHost&)>;
    void begin(const MakeProtocol& make);
    void drain();  // no new requests; it ends when those that are open have ended
    void end();    // at once

    base::Nanoseconds lastActivity() const { return m_lastActivity; }

    void ready(std::uint32_t events) override;
    void changed() override;
    EdgeThread& edge() override { return m_context.edge; }
    const std::shared_ptr<const PeerInfo>& peer() const override { return m_peer; }
    std::string remoteError() const override { return m_remoteError; }

private:
    enum class Wrote : std::uint8_t { all, blocked, failed };

    void run() override;  // at the end of a turn
    void readInput();
    bool readPlain();
    bool readTls();
    void received(std::string_view bytes);
    void sniff(std::string_view bytes);
    void speakHttp2();
    void speakHttp1();
    void flush();
    Wrote writeSome();
    void poll(bool blocked);
    void look();
    void endAfterOutput();

    const EdgeContext m_context;
    Owner& m_owner;
    int m_socket;
    tls::SslPtr m_ssl;
    std::shared_ptr<const PeerInfo> m_peer;
    bool m_alpnHttp2;
    std::unique_ptr<Protocol> m_protocol;  // null until it is known
    Http2Session* m_http2 = nullptr;       // the same, if it is that
    std::string m_first;                   // bytes that arrived until then
    std::string m_out;
    std::size_t m_written = 0;  // of m_out
    EdgeTimer m_timer;
    EdgeTimer m_readAgain;
    base::Nanoseconds m_lastActivity = 0;
    base::Nanoseconds m_receivingSince = 0;  // 0 = no request is incomplete
    base::Nanoseconds m_blockedSince = 0;    // 0 unless output is waiting for the client
    std::uint32_t m_polledFor = 0;
    bool m_attending = false;
    bool m_draining = false;
    bool m_inputOver = false;
    std::string m_remoteError;
    bool m_lingering = false;  // all is said; waits for the client to close
    bool m_ended = false;
};

}  // namespace raftarium::rpc
