// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The status of a call on the wire: trailers after messages, or headers and trailers in one.
#pragma once

#include "cluster/server/rpc/call/call_status.h"
#include "cluster/server/rpc/call/payload.h"
#include "cluster/server/rpc/edge/http2_session.h"

#include <cstddef>
#include <cstdint>

namespace raftarium::rpc {

void submitGrpcHeaders(Http2Session& session, Http2Stream& stream);
void submitGrpcReceipt(Http2Session& session, Http2Stream& stream);  // see telemetry::kReceiptMetadata
// For a call that has sent no headers.
void submitGrpcStatusOnly(Http2Session& session, std::int32_t stream, const CallStatus& status);
void submitGrpcTrailers(Http2Session& session, Http2Stream& stream, const CallStatus& status);

// One message on its way out: its prefix, then its bytes, in pieces of any size.
class MessageWriter {
public:
    void begin(Payload&& message);
    bool done() const { return m_sent == m_total; }
    std::size_t produce(char* out, std::size_t length);
    void clear() {
        m_message = {};
        m_total = m_sent = 0;
    }

private:
    Payload m_message;
    char m_prefix[5] = {};
    std::size_t m_total = 0;
    std::size_t m_sent = 0;
};

}  // namespace raftarium::rpc
