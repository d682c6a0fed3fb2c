// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The header block of a request on HTTP/2, as it is decoded: kept in one buffer that is used again, and checked by the
// rules of RFC 9113 section 8. nghttp2 leaves these checks to us, because it refuses values of :authority that etcd's
// clients send ("#initially=[...]", paths of unix sockets), and with them the whole request.
#pragma once

#include "cluster/server/rpc/edge/http_exchange.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::rpc {

class RequestHeaders {
public:
    // The fields that are looked up by what they mean.
    enum class Known : std::uint8_t {
        method,
        path,
        scheme,
        authority,
        contentType,
        contentLength,
        grpcTimeout,
        grpcEncoding,
        token,
        authorization,
        hasLeader,
        clientApiVersion,
        host,
        background,
        requestKey,
        receipt,
        count_
    };
    static constexpr std::size_t kMaxBytes = 1
                                             << 20;  // names and values, as Go's server; SETTINGS_MAX_HEADER_LIST_SIZE

    void clear();
    void add(std::string_view name, std::string_view value);
    // Forgets the fields behind the first `count`. Not if it is flawed.
    void keepFirst(std::size_t count);
    // Some fields were refused or left out: such a block can only be cleared.
    bool flawed() const { return m_problem != nullptr || m_dropped || !m_malformedBinary.empty(); }

    // Empty, or why the block is no valid request.
    const char* problem() const;
    bool tooLarge() const { return m_text.size() > kMaxBytes || m_dropped; }
    bool has(Known field) const { return m_known[static_cast<std::size_t>(field)] != 0; }
    std::string_view value(Known field) const;                      // empty if there is none
    std::int64_t contentLength() const { return m_contentLength; }  // 0 if there is none
    // The name of a "-bin" field whose value is not base64; empty if there is none.
    std::string_view malformedBinary() const { return m_malformedBinary; }
    HttpHeaders all() const;  // without pseudo-headers

private:
    struct Field {
        std::uint32_t at = 0;  // of the name; the value follows it
        std::uint32_t nameBytes = 0;
        std::uint32_t valueBytes = 0;
    };
    std::string_view nameOf(const Field& field) const { return {m_text.data() + field.at, field.nameBytes}; }
    std::string_view valueOf(const Field& field) const {
        return {m_text.data() + field.at + field.nameBytes, field.valueBytes};
    }
    void setKnown(std::string_view name);
    bool readContentLength(std::string_view value);
    void setPseudo(std::string_view name);

    std::string m_text;
    std::vector<Field> m_fields;
    std::array<std::uint16_t, static_cast<std::size_t>(Known::count_)> m_known{};  // 1 + index in m_fields; 0 = none
    std::string m_malformedBinary;
    std::int64_t m_contentLength = 0;
    const char* m_problem = nullptr;
    bool m_regularSeen = false;
    bool m_dropped = false;
};

}  // namespace raftarium::rpc
