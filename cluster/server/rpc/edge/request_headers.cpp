// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/request_headers.h"

#include "cluster/common/base/numbers.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/common/telemetry/receipt_metadata.h"
#include "cluster/server/rpc/edge/grpc_framing.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kFieldsMax = 4096;

// RFC 9110's token, without capitals (RFC 9113, 8.2).
bool isName(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
               std::string_view("!#$%&'*+-.^_`|~").find(c) != std::string_view::npos;
    });
}

bool isValue(std::string_view value) {
    return std::none_of(value.begin(), value.end(), [](char c) { return c == '\0' || c == '\r' || c == '\n'; });
}

// Fields that belong to a connection of HTTP/1.1 (RFC 9113, 8.2.2).
bool isConnectionField(std::string_view name) {
    return name == "connection" || name == "transfer-encoding" || name == "upgrade" || name == "keep-alive" ||
           name == "proxy-connection";
}

}  // namespace

void RequestHeaders::clear() {
    m_text.clear();
    m_fields.clear();
    m_known = {};
    m_malformedBinary.clear();
    m_contentLength = 0;
    m_problem = nullptr;
    m_regularSeen = false;
    m_dropped = false;
}

void RequestHeaders::add(std::string_view name, std::string_view value) {
    if (m_text.size() + name.size() + value.size() > kMaxBytes || m_fields.size() >= kFieldsMax) {
        m_dropped = true;
        return;
    }
    if (!isValue(value)) m_problem = "a header value contains a line break or NUL";
    m_fields.push_back({static_cast<std::uint32_t>(m_text.size()), static_cast<std::uint32_t>(name.size()),
                        static_cast<std::uint32_t>(value.size())});
    m_text.append(name).append(value);
    if (!name.empty() && name.front() == ':') {
        setPseudo(name);
        return;
    }
    m_regularSeen = true;
    if (!isName(name)) m_problem = "a header name is invalid or not lowercase";
    if (isConnectionField(name)) m_problem = "connection-specific headers are not allowed in HTTP/2";
    if (name.ends_with("-bin") && m_malformedBinary.empty() && !isBinaryMetadata(value)) m_malformedBinary = name;
    if (name == "content-length" && !readContentLength(value))
        m_problem = "content-length is invalid or conflicts with an earlier value";
    setKnown(name);
}

void RequestHeaders::keepFirst(std::size_t count) {
    if (count == 0) return clear();
    const Field& last = m_fields[count - 1];
    m_text.resize(last.at + last.nameBytes + last.valueBytes);
    m_regularSeen = !nameOf(last).starts_with(':');
    m_fields.resize(count);
    for (std::uint16_t& known : m_known) {
        if (known > count) known = 0;
    }
    if (!has(Known::contentLength)) m_contentLength = 0;
}

bool RequestHeaders::readContentLength(std::string_view value) {
    const auto length = base::parseNumber<std::int64_t>(value);
    if (!length || *length < 0) return false;
    return std::exchange(m_contentLength, *length) == *length || !has(Known::contentLength);
}

void RequestHeaders::setPseudo(std::string_view name) {
    if (m_regularSeen) m_problem = "a pseudo-header field follows a regular header";
    const auto set = [this](Known which) {
        auto& known = m_known[static_cast<std::size_t>(which)];
        if (known != 0) m_problem = "duplicate pseudo-header field";
        known = static_cast<std::uint16_t>(m_fields.size());
    };
    if (name == ":method")
        set(Known::method);
    else if (name == ":path")
        set(Known::path);
    else if (name == ":scheme")
        set(Known::scheme);
    else if (name == ":authority")
        set(Known::authority);
    else
        m_problem = "unknown pseudo-header field";
}

// The length tells nearly all names apart, so that most cost one comparison.
void RequestHeaders::setKnown(std::string_view name) {
    const auto set = [this](Known which) {
        auto& known = m_known[static_cast<std::size_t>(which)];
        if (known == 0) known = static_cast<std::uint16_t>(m_fields.size());
    };
    switch (name.size()) {
        case 4:
            if (name == "host") set(Known::host);
            break;
        case 5:
            if (name == "token") set(Known::token);
            break;
        case 9:
            if (name == "hasleader") set(Known::hasLeader);
            break;
        case 12:
            if (name == "content-type") set(Known::contentType);
            if (name == "grpc-timeout") set(Known::grpcTimeout);
            break;
        case 13:
            if (name == "authorization") set(Known::authorization);
            if (name == "grpc-encoding") set(Known::grpcEncoding);
            break;
        case 14:
            if (name == "content-length") set(Known::contentLength);
            break;
        case sizeof telemetry::kBackgroundMetadata - 1:
            if (name == telemetry::kBackgroundMetadata) set(Known::background);
            break;
        case sizeof telemetry::kRequestKeyMetadata - 1:
            if (name == telemetry::kRequestKeyMetadata) set(Known::requestKey);
            static_assert(sizeof telemetry::kReceiptMetadata == sizeof telemetry::kRequestKeyMetadata);
            if (name == telemetry::kReceiptMetadata) set(Known::receipt);
            break;
        case 18:
            if (name == "client-api-version") set(Known::clientApiVersion);
            break;
        default:
            break;
    }
}

const char* RequestHeaders::problem() const {
    if (m_problem != nullptr) return m_problem;
    if (!has(Known::method) || !has(Known::scheme)) return "a pseudo-header field is missing";
    if (value(Known::path).empty()) return "the path is missing";
    return nullptr;
}

std::string_view RequestHeaders::value(Known field) const {
    const std::uint16_t known = m_known[static_cast<std::size_t>(field)];
    return known == 0 ? std::string_view() : valueOf(m_fields[known - 1U]);
}

HttpHeaders RequestHeaders::all() const {
    HttpHeaders out;
    for (const Field& field : m_fields) {
        if (nameOf(field).starts_with(":")) continue;
        out.emplace_back(nameOf(field), valueOf(field));
    }
    return out;
}

}  // namespace raftarium::rpc
