// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/grpc_response.h"

#include "cluster/common/telemetry/receipt_metadata.h"
#include "cluster/server/rpc/edge/grpc_framing.h"
#include "cluster/server/rpc/edge/nghttp2_headers.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::array<std::string_view, 17> kCodes = {"0", "1",  "2",  "3",  "4",  "5",  "6",  "7", "8",
                                                     "9", "10", "11", "12", "13", "14", "15", "16"};

std::string_view codeText(const CallStatus& status) { return kCodes[static_cast<std::size_t>(status.code)]; }

}  // namespace

void submitGrpcHeaders(Http2Session& session, Http2Stream& stream) {
    static const nghttp2_nv kHeaders[] = {literalHeader(":status", "200"),
                                          literalHeader("content-type", "application/grpc")};
    session.submitResponse(stream, kHeaders, std::size(kHeaders));
}

void submitGrpcReceipt(Http2Session& session, Http2Stream& stream) {
    static const nghttp2_nv kHeaders[] = {literalHeader(":status", "200"),
                                          literalHeader("content-type", "application/grpc"),
                                          literalHeader(telemetry::kReceiptMetadata, "true")};
    session.submitResponse(stream, kHeaders, std::size(kHeaders));
}

void submitGrpcStatusOnly(Http2Session& session, std::int32_t stream, const CallStatus& status) {
    const std::string text = percentEncoded(status.text);
    const nghttp2_nv headers[] = {literalHeader(":status", "200"), literalHeader("content-type", "application/grpc"),
                                  literalHeader("grpc-status", codeText(status)), copiedHeader("grpc-message", text)};
    session.submitOnlyHeaders(stream, headers, std::size(headers));
}

void submitGrpcTrailers(Http2Session& session, Http2Stream& stream, const CallStatus& status) {
    if (status.ok()) {
        static const nghttp2_nv kOk = literalHeader("grpc-status", "0");
        return session.submitTrailers(stream, &kOk, 1);
    }
    const std::string text = percentEncoded(status.text);
    const nghttp2_nv trailers[] = {literalHeader("grpc-status", codeText(status)), copiedHeader("grpc-message", text)};
    session.submitTrailers(stream, trailers, std::size(trailers));
}

void MessageWriter::begin(Payload&& message) {
    m_message = std::move(message);
    const std::size_t bytes = m_message.size();
    m_prefix[0] = 0;
    for (std::size_t i = 0; i < 4; ++i) m_prefix[1 + i] = static_cast<char>(bytes >> (24 - 8 * i));
    m_total = sizeof m_prefix + bytes;
    m_sent = 0;
}

std::size_t MessageWriter::produce(char* out, std::size_t length) {
    std::size_t written = 0;
    std::size_t from = 0;
    const std::string_view pieces[] = {{m_prefix, sizeof m_prefix},
                                       m_message.head,
                                       m_message.tail ? std::string_view(*m_message.tail) : std::string_view()};
    for (const std::string_view piece : pieces) {
        if (written == length) break;
        if (m_sent < from + piece.size()) {
            const std::string_view rest = piece.substr(m_sent - from);
            const std::size_t taken = std::min(rest.size(), length - written);
            if (taken > 0) std::memcpy(out + written, rest.data(), taken);
            written += taken;
            m_sent += taken;
        }
        from += piece.size();
    }
    return written;
}

}  // namespace raftarium::rpc
