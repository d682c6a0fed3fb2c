// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http1_response.h"

#include "cluster/common/base/numbers.h"

#include <absl/strings/ascii.h>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include <algorithm>
#include <cstdint>
#include <limits>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kResponseHeadMax = 64 << 10;
constexpr std::string_view kHeadEnd = "\r\n\r\n";

std::string lowerCase(boost::beast::string_view text) {
    std::string out(text.data(), text.size());
    absl::AsciiStrToLower(&out);
    return out;
}

}  // namespace

std::string_view Http1ResponseHead::header(std::string_view name) const {
    const auto found =
        std::find_if(headers.begin(), headers.end(), [&](const auto& each) { return each.first == name; });
    return found == headers.end() ? std::string_view() : std::string_view(found->second);
}

bool Http1ResponseReader::receive(std::string_view bytes) {
    while (!bytes.empty()) {
        if (!m_body && !takeHead(bytes)) return false;
        if (!m_body) continue;
        if (!m_body->take(bytes, [this](std::string_view part) { m_sink.responseContent(part); })) return false;
        if (!m_body->done()) continue;
        m_body.reset();
        m_sink.responseEnded();
    }
    return true;
}

bool Http1ResponseReader::inputEnded() {
    if (!m_body) return m_head.empty();
    const bool whole = m_body->endsWithConnection();
    m_body.reset();
    if (whole) m_sink.responseEnded();
    return whole;
}

bool Http1ResponseReader::takeHead(std::string_view& in) {
    const std::size_t before = m_head.size();
    m_head.append(in.substr(0, kResponseHeadMax));
    const std::size_t end = m_head.find(kHeadEnd, before < kHeadEnd.size() ? 0 : before - kHeadEnd.size());
    if (end == std::string::npos) {
        in.remove_prefix(m_head.size() - before);
        return m_head.size() < kResponseHeadMax;
    }
    m_head.resize(end + kHeadEnd.size());
    in.remove_prefix(m_head.size() - before);
    return readHead();
}

bool Http1ResponseReader::readHead() {
    namespace http = boost::beast::http;
    http::response_parser<http::empty_body> parser;
    parser.header_limit(kResponseHeadMax);
    // Http1Body reads the body. (Boost 1.74 takes boost::none for a limit that every body exceeds.)
    parser.body_limit(std::numeric_limits<std::uint64_t>::max());
    boost::beast::error_code error;
    parser.put(boost::asio::const_buffer(m_head.data(), m_head.size()), error);
    m_head.clear();
    if ((error && error != http::error::need_more) || !parser.is_header_done()) return false;
    Http1ResponseHead head;
    head.status = static_cast<int>(parser.get().result_int());
    for (const auto& field : parser.get())
        head.headers.emplace_back(lowerCase(field.name_string()),
                                  std::string(field.value().data(), field.value().size()));
    if (head.status < 200) return head.status != 101;  // the response itself follows
    const std::string_view length = head.header("content-length");
    if (head.status == 204 || head.status == 304) {
        m_body = Http1Body::ofLength(0);
    } else if (parser.chunked()) {
        m_body = Http1Body::inChunks();
    } else if (!length.empty()) {
        const auto bytes = base::parseNumber<std::uint64_t>(length);
        if (!bytes) return false;
        m_body = Http1Body::ofLength(*bytes);
    } else {
        m_body = Http1Body::untilEnd();
    }
    head.close = !parser.keep_alive() || m_body->endsWithConnection();
    m_sink.responseBegan(head);
    if (!m_body->done()) return true;
    m_body.reset();
    m_sink.responseEnded();
    return true;
}

}  // namespace raftarium::rpc
