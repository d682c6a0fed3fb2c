// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/http1_body.h"

#include <algorithm>
#include <charconv>
#include <limits>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kChunkLineMax = 4096;  // with its extension, which nobody reads

}  // namespace

Http1Body Http1Body::ofLength(std::uint64_t bytes) {
    Http1Body body;
    body.m_left = bytes;
    if (bytes == 0) body.m_state = State::done;
    return body;
}

Http1Body Http1Body::inChunks() {
    Http1Body body;
    body.m_chunked = true;
    body.m_state = State::size;
    return body;
}

Http1Body Http1Body::untilEnd() {
    Http1Body body;
    body.m_untilEnd = true;
    body.m_left = std::numeric_limits<std::uint64_t>::max();
    return body;
}

bool Http1Body::take(std::string_view& in, const Part& part) {
    while (!in.empty() && m_state != State::done) {
        if (m_state == State::content) {
            const auto size = static_cast<std::size_t>(std::min<std::uint64_t>(in.size(), m_left));
            const std::string_view content = in.substr(0, size);
            in.remove_prefix(size);
            if (!m_untilEnd) m_left -= size;
            if (m_left == 0) m_state = m_chunked ? State::contentEnd : State::done;
            part(content);
        } else {
            const bool whole = takeLine(in);
            if (m_line.size() > kChunkLineMax) return false;
            if (whole && !readLine()) return false;
        }
    }
    return true;
}

// True: m_line is complete.
bool Http1Body::takeLine(std::string_view& in) {
    const std::size_t end = in.find('\n');
    const std::size_t size = end == std::string_view::npos ? in.size() : end + 1;
    m_line.append(in.substr(0, size));
    in.remove_prefix(size);
    return end != std::string_view::npos;
}

bool Http1Body::readLine() {
    if (!m_line.ends_with("\r\n")) return false;
    m_line.resize(m_line.size() - 2);
    switch (m_state) {
        case State::size: {
            const std::size_t digits = std::min(m_line.find_first_of("; \t"), m_line.size());
            const auto [end, error] = std::from_chars(m_line.data(), m_line.data() + digits, m_left, 16);
            if (digits == 0 || error != std::errc() || end != m_line.data() + digits) return false;
            m_state = m_left == 0 ? State::trailer : State::content;
            break;
        }
        case State::contentEnd:
            if (!m_line.empty()) return false;
            m_state = State::size;
            break;
        case State::trailer:
            if (m_line.empty()) m_state = State::done;
            break;
        case State::content:
        case State::done:
            break;
    }
    m_line.clear();
    return true;
}

}  // namespace raftarium::rpc
