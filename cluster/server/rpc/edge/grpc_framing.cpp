// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/grpc_framing.h"

#include <absl/strings/escaping.h>

#include <algorithm>
#include <cstring>
#include <limits>

namespace raftarium::rpc {

bool MessageReader::take(std::string_view& bytes, std::string& message) {
    if (failed()) return false;
    if (m_prefixBytes < kMessagePrefixBytes) {
        const std::size_t taken = std::min(bytes.size(), kMessagePrefixBytes - m_prefixBytes);
        if (taken > 0) std::memcpy(m_prefix + m_prefixBytes, bytes.data(), taken);
        m_prefixBytes += taken;
        bytes.remove_prefix(taken);
        if (m_prefixBytes < kMessagePrefixBytes || !prefixComplete()) return false;
    }
    const std::size_t taken = std::min(bytes.size(), m_missing);
    message.append(bytes.data(), taken);
    bytes.remove_prefix(taken);
    m_missing -= taken;
    return m_missing == 0;
}

bool MessageReader::prefixComplete() {
    m_missing = (std::size_t{m_prefix[1]} << 24) | (std::size_t{m_prefix[2]} << 16) | (std::size_t{m_prefix[3]} << 8) |
                std::size_t{m_prefix[4]};
    if (m_prefix[0] == 1) {
        // Calls that name an encoding are refused before.
        m_error = {StatusCode::internal, "grpc: compressed flag set with identity or empty encoding"};
    } else if (m_prefix[0] != 0) {
        m_error = {StatusCode::internal,
                   "grpc: received unexpected payload format " + std::to_string(unsigned{m_prefix[0]})};
    } else if (m_maxBytes != 0 && m_missing > m_maxBytes) {
        m_error = {StatusCode::resourceExhausted, "grpc: received message larger than max (" +
                                                      std::to_string(m_missing) + " vs. " + std::to_string(m_maxBytes) +
                                                      ")"};
    }
    return m_error.ok();
}

void MessageReader::next() { m_prefixBytes = 0; }

CallStatus MessageReader::end() const {
    if (failed()) return m_error;
    if (between()) return {};
    return {StatusCode::internal, "unexpected EOF"};
}

bool isGrpcContentType(std::string_view value) {
    constexpr std::string_view kType = "application/grpc";
    if (!value.starts_with(kType)) return false;
    return value.size() == kType.size() || value[kType.size()] == '+' || value[kType.size()] == ';';
}

std::optional<base::Nanoseconds> parseGrpcTimeout(std::string_view value) {
    constexpr std::size_t kDigitsMax = 8;
    if (value.size() < 2 || value.size() > kDigitsMax + 1) return std::nullopt;
    base::Nanoseconds number = 0;
    for (const char digit : value.substr(0, value.size() - 1)) {
        if (digit < '0' || digit > '9') return std::nullopt;
        number = number * 10 + (digit - '0');
    }
    base::Nanoseconds unit = 0;
    switch (value.back()) {
        case 'H':
            unit = 3600 * base::kSecond;
            break;
        case 'M':
            unit = 60 * base::kSecond;
            break;
        case 'S':
            unit = base::kSecond;
            break;
        case 'm':
            unit = base::kMillisecond;
            break;
        case 'u':
            unit = 1000;
            break;
        case 'n':
            unit = 1;
            break;
        default:
            return std::nullopt;
    }
    // 99999999 hours are more than 64 bits of nanoseconds hold.
    constexpr base::Nanoseconds kMax = std::numeric_limits<base::Nanoseconds>::max() / 4;
    return number > kMax / unit ? kMax : number * unit;
}

std::string percentEncoded(std::string_view text) {
    constexpr char kHex[] = "0123456789ABCDEF";
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte >= 0x20 && byte <= 0x7e && c != '%') {
            out.push_back(c);
        } else {
            out.push_back('%');
            out.push_back(kHex[byte >> 4]);
            out.push_back(kHex[byte & 15]);
        }
    }
    return out;
}

bool isBinaryMetadata(std::string_view value) {
    std::string decoded;
    while (true) {
        const std::size_t comma = value.find(',');
        std::string_view item = value.substr(0, comma);
        while (!item.empty() && item.front() == ' ') item.remove_prefix(1);
        while (!item.empty() && item.back() == ' ') item.remove_suffix(1);
        if (!absl::Base64Unescape({item.data(), item.size()}, &decoded)) return false;
        if (comma == std::string_view::npos) return true;
        value.remove_prefix(comma + 1);
    }
}

}  // namespace raftarium::rpc
