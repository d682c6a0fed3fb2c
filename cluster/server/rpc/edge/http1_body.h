// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The body of an HTTP/1.1 message, taken piece by piece as it arrives: of a known length, in chunks (RFC 9112, 7.1), or
// up to the end of the connection. For bodies that are too long to be kept whole.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

class Http1Body {
public:
    static Http1Body ofLength(std::uint64_t bytes);
    static Http1Body inChunks();
    static Http1Body untilEnd();

    // Takes its bytes from the front of `in`, and gives the content among them to `part`, in pieces. What is left in
    // `in` belongs to the next message. False: the chunks are malformed.
    using Part = std::function<void(std::string_view)>;
    bool take(std::string_view& in, const Part& part);
    // The last byte has been taken. A body up to the end of the connection is never done.
    bool done() const { return m_state == State::done; }
    bool endsWithConnection() const { return m_untilEnd; }

private:
    enum class State : std::uint8_t { size, content, contentEnd, trailer, done };
    bool takeLine(std::string_view& in);
    bool readLine();

    State m_state = State::content;
    std::uint64_t m_left = 0;  // of the content, or of the chunk
    bool m_chunked = false;
    bool m_untilEnd = false;
    std::string m_line;  // of a chunk's size, or behind the last one
};

}  // namespace raftarium::rpc
