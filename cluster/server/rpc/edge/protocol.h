// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is spoken on a connection: HTTP/2 or HTTP/1.1, over plain bytes. The connection reads, decrypts, encrypts and
// writes; the protocol knows no socket. Edge thread only.
#pragma once

#include "cluster/server/rpc/call/call.h"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// The connection, as its protocol sees it.
class ProtocolHost {
public:
    virtual ~ProtocolHost() = default;
    // There is something to produce, or `closing()` or `wantsInput()` has changed. The connection looks at it once, at
    // the end of the turn; so it may be called from anywhere, as often as needed.
    virtual void changed() = 0;
    virtual EdgeThread& edge() = 0;
    virtual const std::shared_ptr<const PeerInfo>& peer() const = 0;
    // The peer's TLS alert, if any. With TLS 1.3, a server rejects a certificate after the client's handshake has
    // ended.
    virtual std::string remoteError() const { return {}; }
};

class Protocol {
public:
    virtual ~Protocol() = default;  // calls and exchanges that are open are abandoned

    // Bytes that arrived, all of which it takes. It never produces output from within.
    virtual void receive(std::string_view bytes) = 0;
    // The client sends no more.
    virtual void inputEnded() = 0;
    // False: it wants no more bytes for now, because a client is owed too much already.
    virtual bool wantsInput() const = 0;
    // Appends what is ready to be sent, about `atMost` bytes; nothing: all is sent.
    virtual void produce(std::string& out, std::size_t atMost) = 0;
    // True: the connection is to be closed as soon as all output has been written.
    virtual bool closing() const = 0;
    // No request is open, so that the connection may be closed when others need its place.
    virtual bool idle() const = 0;
    // A part of a request has arrived, and its rest is the client's to send. Such a client must not take forever.
    virtual bool receiving() const { return false; }
    // The server stops: no new requests. closing() follows when those that are open have ended.
    virtual void drain() = 0;
};

// Of a connection that nobody wants any more: it is closed.
class ClosedProtocol final : public Protocol {
public:
    void receive(std::string_view) override {}
    void inputEnded() override {}
    bool wantsInput() const override { return false; }
    void produce(std::string&, std::size_t) override {}
    bool closing() const override { return true; }
    bool idle() const override { return true; }
    void drain() override {}
};

}  // namespace raftarium::rpc
