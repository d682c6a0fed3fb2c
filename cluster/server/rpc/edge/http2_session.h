// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HTTP/2 on one connection, over nghttp2: it reads frames, gives each request to a stream object (a gRPC call, or an
// HTTP exchange), and enforces what the protocol and gRPC ask of a connection: limits, pings, a graceful end. Edge
// thread only.
//
// Windows are manual. The connection's window is given back as soon as bytes arrive, so that no stream can hold up the
// others; a stream's window when its handler takes the bytes.
#pragma once

#include "cluster/server/rpc/edge/edge_context.h"
#include "cluster/server/rpc/edge/header_block.h"
#include "cluster/server/rpc/edge/ping_strikes.h"
#include "cluster/server/rpc/edge/protocol.h"

#include <cstdint>
#include <memory>
#include <nghttp2/nghttp2.h>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::rpc {

class Http2Session;

// What is done with one request. The session calls closed() once, as the last; then the object belongs to itself.
class Http2Stream {
public:
    struct Produced {
        enum class Next : std::uint8_t { more, wait, end, trailers };
        std::size_t bytes = 0;
        Next next = Next::wait;  // wait: resume() will say when. trailers: they have been submitted
    };
    virtual ~Http2Stream() = default;
    virtual void data(std::string_view bytes) = 0;
    virtual void inputEnded() = 0;
    // Writes up to `length` bytes of the response's body.
    virtual Produced produce(char* out, std::size_t length) = 0;
    virtual void attended() {}  // asked for by Http2Session::attend()
    virtual void closed(Http2Session& session) = 0;

protected:
    friend class Http2Session;
    Http2Session* m_session = nullptr;  // null once the stream is closed
    std::int32_t m_id = 0;

private:
    std::size_t m_place = 0;            // in the session's list
    std::int64_t m_bodyBytesLeft = -1;  // by content-length; -1: the request has none
};

class StreamOpener {
public:
    virtual ~StreamOpener() = default;
    // The object for a new request, or null if it has been answered already, by an error.
    virtual Http2Stream* open(Http2Session& session, std::int32_t id, const RequestHeaders& headers) = 0;
};

class Http2Session final : public Protocol {
public:
    Http2Session(const EdgeContext& context, ProtocolHost& host);
    ~Http2Session() override;

    void receive(std::string_view bytes) override;
    void inputEnded() override;
    bool wantsInput() const override;
    void produce(std::string& out, std::size_t atMost) override;
    bool closing() const override;
    bool idle() const override { return m_streams.empty(); }
    void drain() override;
    // A sign of life is due: pings a silent client, or gives it up. Returns when it is due next.
    base::Nanoseconds keepAlive(base::Nanoseconds now);

    // --- For streams ---
    const EdgeContext& context() const { return m_context; }
    ProtocolHost& host() { return m_host; }
    // Headers, then what Http2Stream::produce() writes.
    void submitResponse(Http2Stream& stream, const nghttp2_nv* headers, std::size_t count);
    // Headers that end the stream.
    void submitOnlyHeaders(std::int32_t stream, const nghttp2_nv* headers, std::size_t count);
    void submitTrailers(Http2Stream& stream, const nghttp2_nv* headers, std::size_t count);
    void resume(Http2Stream& stream);
    void reset(std::int32_t stream, std::uint32_t errorCode);
    // The handler has taken these bytes.
    void consumed(Http2Stream& stream, std::size_t bytes);
    // Runs Http2Stream::attended() before the next output.
    void attend(Http2Stream& stream);
    // Handlers of this connection that still work for a client that has left. Many of them stop the reading.
    struct Abandoned {
        int count = 0;
        Http2Session* session = nullptr;  // null once it has ended
        void oneLess();
    };
    const std::shared_ptr<Abandoned>& abandoned() { return m_abandoned; }
    // Bytes of responses that the client has not taken.
    std::size_t owedBytes() const { return m_owedBytes; }
    // Runs Http2Stream::attended() when the client has taken some of them.
    void awaitLess(Http2Stream& stream) { m_waiting.push_back(stream.m_id); }
    void owe(std::size_t bytes) { m_owedBytes += bytes; }
    void owesLess(std::size_t bytes);

private:
    struct Callbacks;  // nghttp2's
    friend struct Callbacks;

    void beginRequest(std::int32_t id);
    void requestComplete(std::int32_t id, bool inputEnded);
    void open(Http2Stream& stream, std::int32_t id);
    void pingReceived();
    void pingAnswered(const std::uint8_t* opaque);
    void close(std::uint32_t errorCode, std::string_view why);
    void streamClosed(std::int32_t id);
    bool keepsLength(Http2Stream& stream, std::size_t bytes, bool ended);

    EdgeContext m_context;
    ProtocolHost& m_host;
    nghttp2_session* m_session = nullptr;
    HeaderBlock m_headers;  // that is being read
    std::int32_t m_headersOf = 0;
    std::vector<Http2Stream*> m_streams;
    std::vector<std::int32_t> m_attend;
    std::vector<std::int32_t> m_attending;
    std::size_t m_owedBytes = 0;
    std::vector<std::int32_t> m_waiting;  // for awaitLess()
    std::uint32_t m_openRequests = 0;     // with those that were answered without a stream object
    std::shared_ptr<Abandoned> m_abandoned = std::make_shared<Abandoned>();
    bool m_firstOutput = true;
    bool m_close = false;
    bool m_inputEnded = false;
    bool m_draining = false;
    PingStrikes m_pingStrikes;
    // Our own pings.
    base::Nanoseconds m_lastInput = 0;
    base::Nanoseconds m_pingedAt = 0;  // 0 = no answer is awaited
};

}  // namespace raftarium::rpc
