// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http2_session.h"

#include "cluster/common/base/check.h"

#include <algorithm>
#include <cstring>
#include <nghttp2/nghttp2.h>
#include <utility>

namespace raftarium::rpc {
namespace {

// A stream's window holds the largest message, so that its client never waits for us in the middle of one.
constexpr std::uint32_t kWindowReserveBytes = 64 << 10;
constexpr std::uint32_t kWindowMinBytes = 1 << 20;
constexpr std::int32_t kConnectionWindowBytes = 16 << 20;
constexpr int kAbandonedMax = 1000;
// nghttp2 would end the connection of a client that cancels 33 calls a second. What such a client can cost us is
// bounded otherwise: by the bytes read in one turn, and by kAbandonedMax.
constexpr std::uint64_t kResetsAllowed = std::uint64_t{1} << 40;
// nghttp2's own 8 end the connection of a client with 160 KiB of headers. These are enough for all that RequestHeaders
// takes, in frames of the usual 16 KiB, and for an answer to a little more.
constexpr std::size_t kContinuationsMax = 128;
constexpr std::uint8_t kDrainPing[8] = {'r', 'f', 't', 'd', 'r', 'a', 'i', 'n'};

// Where the value of the first setting stands in a SETTINGS frame: after the frame's header and the setting's number.
constexpr std::size_t kFirstSettingAt = 9 + 2;

std::uint32_t streamWindow(const EdgeLimits& limits) {
    const std::size_t wanted = limits.receiveMessageBytesMax + kWindowReserveBytes;
    return static_cast<std::uint32_t>(std::clamp<std::size_t>(wanted, kWindowMinBytes, kConnectionWindowBytes));
}

}  // namespace

struct Http2Session::Callbacks {
    static Http2Session& self(void* user) { return *static_cast<Http2Session*>(user); }
    static Http2Stream* streamOf(nghttp2_session* session, std::int32_t id) {
        return static_cast<Http2Stream*>(nghttp2_session_get_stream_user_data(session, id));
    }

    static int onBeginHeaders(nghttp2_session*, const nghttp2_frame* frame, void* user) {
        Http2Session& session = self(user);
        session.m_headersOf = 0;
        if (frame->headers.cat == NGHTTP2_HCAT_REQUEST) session.beginRequest(frame->hd.stream_id);
        return 0;
    }

    static int onHeader(nghttp2_session*, const nghttp2_frame* frame, nghttp2_rcbuf* name, nghttp2_rcbuf* value,
                        std::uint8_t, void* user) {
        Http2Session& session = self(user);
        if (frame->hd.stream_id == session.m_headersOf) session.m_headers.add(name, value);  // else trailers
        return 0;
    }

    static int onFrame(nghttp2_session* session, const nghttp2_frame* frame, void* user) {
        Http2Session& us = self(user);
        const bool ended = (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
        switch (frame->hd.type) {
            case NGHTTP2_HEADERS:
                if (frame->headers.cat == NGHTTP2_HCAT_REQUEST) {
                    us.requestComplete(frame->hd.stream_id, ended);
                } else if (!ended) {
                    us.reset(frame->hd.stream_id, NGHTTP2_PROTOCOL_ERROR);  // trailers end a request
                } else if (Http2Stream* stream = streamOf(session, frame->hd.stream_id)) {
                    if (us.keepsLength(*stream, 0, true)) stream->inputEnded();
                }
                break;
            case NGHTTP2_DATA:
                if (!ended) break;
                if (Http2Stream* stream = streamOf(session, frame->hd.stream_id)) {
                    if (us.keepsLength(*stream, 0, true)) stream->inputEnded();
                }
                break;
            case NGHTTP2_PING:
                if ((frame->hd.flags & NGHTTP2_FLAG_ACK) != 0)
                    us.pingAnswered(frame->ping.opaque_data);
                else
                    us.pingReceived();
                break;
            default:
                break;
        }
        return 0;
    }

    static int onData(nghttp2_session* session, std::uint8_t, std::int32_t id, const std::uint8_t* data,
                      std::size_t bytes, void* user) {
        nghttp2_session_consume_connection(session, bytes);
        Http2Stream* stream = streamOf(session, id);
        if (stream != nullptr && self(user).keepsLength(*stream, bytes, false)) {
            stream->data({reinterpret_cast<const char*>(data), bytes});
        } else {
            nghttp2_session_consume_stream(session, id, bytes);  // of a call that was answered already
        }
        return 0;
    }

    static int onSent(nghttp2_session* session, const nghttp2_frame* frame, void* user) {
        if (frame->hd.type != NGHTTP2_HEADERS && frame->hd.type != NGHTTP2_DATA) return 0;
        self(user).m_pingStrikes.sent();
        const bool ended = (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
        // A client that still sends is told that nobody listens any more (RFC 9113, 8.1).
        if (ended && nghttp2_session_get_stream_remote_close(session, frame->hd.stream_id) == 0)
            nghttp2_submit_rst_stream(session, NGHTTP2_FLAG_NONE, frame->hd.stream_id, NGHTTP2_NO_ERROR);
        return 0;
    }

    static int onClose(nghttp2_session*, std::int32_t id, std::uint32_t, void* user) {
        self(user).streamClosed(id);
        return 0;
    }

    static ssize_t readBody(nghttp2_session*, std::int32_t, std::uint8_t* out, std::size_t length, std::uint32_t* flags,
                            nghttp2_data_source* source, void*) {
        using Next = Http2Stream::Produced::Next;
        const auto produced = static_cast<Http2Stream*>(source->ptr)->produce(reinterpret_cast<char*>(out), length);
        if (produced.next == Next::end) *flags |= NGHTTP2_DATA_FLAG_EOF;
        if (produced.next == Next::trailers) *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
        if (produced.next == Next::wait && produced.bytes == 0) return NGHTTP2_ERR_DEFERRED;
        return static_cast<ssize_t>(produced.bytes);
    }

    // One set for all sessions.
    static nghttp2_session_callbacks* shared() {
        static nghttp2_session_callbacks* const callbacks = [] {
            nghttp2_session_callbacks* made = nullptr;
            RAFTARIUM_CHECK(nghttp2_session_callbacks_new(&made) == 0);
            nghttp2_session_callbacks_set_on_begin_headers_callback(made, onBeginHeaders);
            nghttp2_session_callbacks_set_on_header_callback2(made, onHeader);
            nghttp2_session_callbacks_set_on_frame_recv_callback(made, onFrame);
            nghttp2_session_callbacks_set_on_data_chunk_recv_callback(made, onData);
            nghttp2_session_callbacks_set_on_frame_send_callback(made, onSent);
            nghttp2_session_callbacks_set_on_stream_close_callback(made, onClose);
            return made;
        }();
        return callbacks;
    }
    static nghttp2_option* options() {
        static nghttp2_option* const option = [] {
            nghttp2_option* made = nullptr;
            RAFTARIUM_CHECK(nghttp2_option_new(&made) == 0);
            nghttp2_option_set_no_auto_window_update(made, 1);
            nghttp2_option_set_no_http_messaging(made, 1);  // see RequestHeaders
            nghttp2_option_set_no_closed_streams(made, 1);
            nghttp2_option_set_stream_reset_rate_limit(made, kResetsAllowed, kResetsAllowed);
            nghttp2_option_set_max_continuations(made, kContinuationsMax);
            return made;
        }();
        return option;
    }
};

Http2Session::Http2Session(const EdgeContext& context, ProtocolHost& host) : m_context(context), m_host(host) {
    RAFTARIUM_CHECK(nghttp2_session_server_new2(&m_session, Callbacks::shared(), this, Callbacks::options()) == 0);
    m_lastInput = m_context.edge.now();
    m_abandoned->session = this;
    std::vector<nghttp2_settings_entry> settings;
    // It comes first: produce() replaces the value.
    settings.push_back({NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, std::numeric_limits<std::uint32_t>::max()});
    settings.push_back({NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, streamWindow(context.limits)});
    settings.push_back({NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, static_cast<std::uint32_t>(RequestHeaders::kMaxBytes)});
    settings.push_back({NGHTTP2_SETTINGS_NO_RFC7540_PRIORITIES, 1});
    nghttp2_submit_settings(m_session, NGHTTP2_FLAG_NONE, settings.data(), settings.size());
    nghttp2_session_set_local_window_size(m_session, NGHTTP2_FLAG_NONE, 0, kConnectionWindowBytes);
}

Http2Session::~Http2Session() {
    m_abandoned->session = nullptr;
    for (Http2Stream* stream : std::exchange(m_streams, {})) {
        stream->m_session = nullptr;
        stream->closed(*this);
    }
    nghttp2_session_del(m_session);
}

// --- Input ---------------------------------------------------------------------------------------------------------

void Http2Session::receive(std::string_view bytes) {
    m_lastInput = m_context.edge.now();
    m_pingedAt = 0;
    const ssize_t taken =
        nghttp2_session_mem_recv(m_session, reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
    if (taken < 0)
        close(taken == NGHTTP2_ERR_BAD_CLIENT_MAGIC ? NGHTTP2_PROTOCOL_ERROR : NGHTTP2_ENHANCE_YOUR_CALM,
              nghttp2_strerror(static_cast<int>(taken)));
    m_host.changed();
}

void Http2Session::inputEnded() {
    m_inputEnded = true;
    m_host.changed();
}

bool Http2Session::wantsInput() const { return m_abandoned->count < kAbandonedMax; }

void Http2Session::Abandoned::oneLess() {
    if (--count == kAbandonedMax - 1 && session != nullptr) session->m_host.changed();
}

void Http2Session::beginRequest(std::int32_t id) {
    ++m_openRequests;
    m_headersOf = id;
    m_headers.begin();
}

void Http2Session::requestComplete(std::int32_t id, bool inputEnded) {
    m_headersOf = 0;
    if (m_openRequests > m_context.limits.concurrentStreamsMax) return reset(id, NGHTTP2_REFUSED_STREAM);
    const RequestHeaders& headers = m_headers.end();
    if (headers.tooLarge()) return reset(id, NGHTTP2_ENHANCE_YOUR_CALM);
    if (headers.problem() != nullptr) return reset(id, NGHTTP2_PROTOCOL_ERROR);
    Http2Stream* stream = m_context.opener->open(*this, id, headers);
    if (stream == nullptr) return;
    stream->m_bodyBytesLeft = headers.has(RequestHeaders::Known::contentLength) ? headers.contentLength() : -1;
    open(*stream, id);
    if (inputEnded && keepsLength(*stream, 0, true)) stream->inputEnded();
}

// A body that is longer or shorter than content-length says makes a request malformed (RFC 9113, 8.1.1).
bool Http2Session::keepsLength(Http2Stream& stream, std::size_t bytes, bool ended) {
    if (stream.m_bodyBytesLeft < 0) return true;
    stream.m_bodyBytesLeft -= static_cast<std::int64_t>(bytes);
    if (stream.m_bodyBytesLeft == 0 || (stream.m_bodyBytesLeft > 0 && !ended)) return true;
    stream.m_bodyBytesLeft = 0;
    reset(stream.m_id, NGHTTP2_PROTOCOL_ERROR);
    return false;
}

void Http2Session::open(Http2Stream& stream, std::int32_t id) {
    stream.m_session = this;
    stream.m_id = id;
    stream.m_place = m_streams.size();
    m_streams.push_back(&stream);
    nghttp2_session_set_stream_user_data(m_session, id, &stream);
    stream.attended();
}

void Http2Session::streamClosed(std::int32_t id) {
    if ((id & 1) == 1 && m_openRequests > 0) --m_openRequests;
    Http2Stream* stream = Callbacks::streamOf(m_session, id);
    if (stream == nullptr) return;
    nghttp2_session_set_stream_user_data(m_session, id, nullptr);
    m_streams[stream->m_place] = m_streams.back();
    m_streams[stream->m_place]->m_place = stream->m_place;
    m_streams.pop_back();
    stream->m_session = nullptr;
    stream->closed(*this);
}

// --- Output --------------------------------------------------------------------------------------------------------

void Http2Session::produce(std::string& out, std::size_t atMost) {
    while (!m_attend.empty()) {
        m_attending.swap(m_attend);
        for (const std::int32_t id : m_attending) {
            if (Http2Stream* stream = Callbacks::streamOf(m_session, id)) stream->attended();
        }
        m_attending.clear();
    }
    while (out.size() < atMost) {
        const std::uint8_t* bytes = nullptr;
        const ssize_t length = nghttp2_session_mem_send(m_session, &bytes);
        if (length < 0) m_close = true;
        if (length <= 0) return;
        out.append(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(length));
        if (!std::exchange(m_firstOutput, false)) continue;
        // The limit that clients see. nghttp2 must not know it: it would end the connection of a client that passes it,
        // where gRPC servers refuse the stream.
        const std::uint32_t limit = m_context.limits.concurrentStreamsMax;
        for (std::size_t i = 0; i < 4; ++i) out[kFirstSettingAt + i] = static_cast<char>(limit >> (24 - 8 * i));
    }
}

void Http2Session::submitResponse(Http2Stream& stream, const nghttp2_nv* headers, std::size_t count) {
    nghttp2_data_provider body = {};
    body.source.ptr = &stream;
    body.read_callback = Callbacks::readBody;
    nghttp2_submit_response(m_session, stream.m_id, headers, count, &body);
    m_host.changed();
}

void Http2Session::submitOnlyHeaders(std::int32_t stream, const nghttp2_nv* headers, std::size_t count) {
    nghttp2_submit_response(m_session, stream, headers, count, nullptr);
    m_host.changed();
}

void Http2Session::submitTrailers(Http2Stream& stream, const nghttp2_nv* headers, std::size_t count) {
    nghttp2_submit_trailer(m_session, stream.m_id, headers, count);
}

void Http2Session::resume(Http2Stream& stream) {
    nghttp2_session_resume_data(m_session, stream.m_id);
    m_host.changed();
}

void Http2Session::reset(std::int32_t stream, std::uint32_t errorCode) {
    nghttp2_submit_rst_stream(m_session, NGHTTP2_FLAG_NONE, stream, errorCode);
    m_host.changed();
}

void Http2Session::consumed(Http2Stream& stream, std::size_t bytes) {
    if (bytes > 0) nghttp2_session_consume_stream(m_session, stream.m_id, bytes);
}

void Http2Session::owesLess(std::size_t bytes) {
    m_owedBytes -= bytes;
    if (bytes == 0 || m_waiting.empty()) return;
    m_attend.insert(m_attend.end(), m_waiting.begin(), m_waiting.end());
    m_waiting.clear();
    m_host.changed();
}

void Http2Session::attend(Http2Stream& stream) {
    m_attend.push_back(stream.m_id);
    m_host.changed();
}

// --- Pings and the end ---------------------------------------------------------------------------------------------

void Http2Session::pingReceived() {
    if (!m_pingStrikes.received(m_context.edge.now(), !m_streams.empty(), m_context.limits.keepaliveMinTime))
        close(NGHTTP2_ENHANCE_YOUR_CALM, "too_many_pings");
}

void Http2Session::pingAnswered(const std::uint8_t* opaque) {
    if (m_draining && std::memcmp(opaque, kDrainPing, sizeof kDrainPing) == 0) close(NGHTTP2_NO_ERROR, {});
}

base::Nanoseconds Http2Session::keepAlive(base::Nanoseconds now) {
    const EdgeLimits& limits = m_context.limits;
    if (m_pingedAt != 0) {
        if (now - m_pingedAt >= limits.keepaliveTimeout) {
            m_close = true;
            m_host.changed();
        }
        return m_pingedAt + limits.keepaliveTimeout;
    }
    if (now - m_lastInput < limits.keepaliveInterval) return m_lastInput + limits.keepaliveInterval;
    nghttp2_submit_ping(m_session, NGHTTP2_FLAG_NONE, nullptr);
    m_pingedAt = now;
    m_host.changed();
    return now + limits.keepaliveTimeout;
}

// No new streams. With an error the connection ends at once, without one when its streams have ended.
void Http2Session::close(std::uint32_t errorCode, std::string_view why) {
    nghttp2_submit_goaway(m_session, NGHTTP2_FLAG_NONE, nghttp2_session_get_last_proc_stream_id(m_session), errorCode,
                          reinterpret_cast<const std::uint8_t*>(why.data()), why.size());
    if (errorCode != NGHTTP2_NO_ERROR) m_close = true;
    m_host.changed();
}

// The first GOAWAY names the highest of all stream ids, so that requests under way are still taken; the answer to the
// ping says that they have arrived (RFC 9113, 6.8).
void Http2Session::drain() {
    if (std::exchange(m_draining, true)) return;
    nghttp2_submit_shutdown_notice(m_session);
    nghttp2_submit_ping(m_session, NGHTTP2_FLAG_NONE, kDrainPing);
    m_host.changed();
}

bool Http2Session::closing() const {
    return m_close || m_inputEnded ||
           (nghttp2_session_want_read(m_session) == 0 && nghttp2_session_want_write(m_session) == 0);
}

}  // namespace raftarium::rpc
