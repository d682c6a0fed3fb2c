// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// gRPC's own syntax on top of HTTP/2, as pure functions and one small reader: the length-prefixed messages of a body,
// and the values of its headers. Source: "gRPC over HTTP2" (PROTOCOL-HTTP2.md), and what grpc-go answers.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/rpc/call/call_status.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

inline constexpr std::size_t kMessagePrefixBytes = 5;  // compressed flag, big-endian length

// Cuts a body into messages, whatever the frames are in which it arrives. Memory is taken as bytes arrive, never for
// what a prefix only announces. Example: 00 00 00 00 03 'a' 'b' 'c' is the message "abc".
class MessageReader {
public:
    explicit MessageReader(std::size_t maxBytes) : m_maxBytes(maxBytes) {}

    // Takes from `bytes` what belongs to the present message, and shortens it by that. True: a message is complete in
    // `message()`; next() must be called before the following take(). After an error take() takes nothing.
    bool take(std::string_view& bytes, std::string& message);
    void next();
    // The body has ended. An error if that was in the middle of a message.
    CallStatus end() const;
    bool failed() const { return !m_error.ok(); }
    const CallStatus& error() const { return m_error; }
    bool between() const { return m_prefixBytes == 0; }  // no byte of a further message has arrived

private:
    bool prefixComplete();

    std::size_t m_maxBytes;  // 0 = no limit
    unsigned char m_prefix[kMessagePrefixBytes] = {};
    std::size_t m_prefixBytes = 0;
    std::size_t m_missing = 0;  // of the message, once its prefix is complete
    CallStatus m_error;
};

// "application/grpc", then nothing, '+' or ';'.
bool isGrpcContentType(std::string_view value);
// The value of grpc-timeout: 1 to 8 digits and one of H M S m u n. Nothing: malformed.
std::optional<base::Nanoseconds> parseGrpcTimeout(std::string_view value);
// Every byte outside 0x20..0x7e and '%' as %XX.
std::string percentEncoded(std::string_view text);
// The value of a "-bin" header: base64, padded or not; several are separated by commas.
bool isBinaryMetadata(std::string_view value);

}  // namespace raftarium::rpc
