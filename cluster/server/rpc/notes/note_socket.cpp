// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/notes/note_socket.h"

#include "cluster/common/base/coding.h"

#include <array>
#include <cerrno>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::size_t kNoteLengthBytes = 8;
constexpr std::size_t kMaxNoteBytes = 65 << 20;  // a submitted message is as large as a request body can be
constexpr std::size_t kMaxNoteBacklogBytes = 2 * kMaxNoteBytes;

}  // namespace

NoteSocket::~NoteSocket() {
    m_handlers = {};
    close();
}

void NoteSocket::open(int descriptor) {
    if (m_edge.poll(descriptor, *this, EPOLLIN))
        m_descriptor = descriptor;
    else
        ::close(descriptor);
}

void NoteSocket::close() {
    if (!isOpen()) return;
    m_edge.unpoll(m_descriptor);
    ::close(std::exchange(m_descriptor, -1));
    std::string().swap(m_input);
    m_parsed = 0;
    const bool hadBacklog = !std::exchange(m_output, {}).empty();
    if (m_handlers.closed) m_handlers.closed();
    if (hadBacklog && m_handlers.flushed) m_handlers.flushed();
}

void NoteSocket::send(const Note& note) {
    if (!isOpen()) return;
    if (m_output.size() > kMaxNoteBacklogBytes) return close();
    const bool blocked = hasBacklog();
    encodeNote(note, m_output);
    if (blocked) return;
    write();
    if (hasBacklog()) m_edge.repoll(m_descriptor, *this, EPOLLIN | EPOLLOUT);
}

void NoteSocket::write() {
    const ssize_t count = ::send(m_descriptor, m_output.data(), m_output.size(), MSG_NOSIGNAL);
    if (count >= 0)
        m_output.erase(0, static_cast<std::size_t>(count));
    else if (errno != EAGAIN && errno != EINTR)
        close();
}

void NoteSocket::ready(std::uint32_t events) {
    if ((events & (EPOLLIN | EPOLLHUP | EPOLLERR)) != 0) read();
    if ((events & EPOLLOUT) == 0 || !hasBacklog()) return;
    write();
    if (!isOpen() || hasBacklog()) return;
    m_edge.repoll(m_descriptor, *this, EPOLLIN);
    if (m_handlers.flushed) m_handlers.flushed();
}

void NoteSocket::read() {
    std::array<char, 16 << 10> buffer;
    while (isOpen()) {
        const ssize_t count = recv(m_descriptor, buffer.data(), buffer.size(), 0);
        if (count < 0 && (errno == EAGAIN || errno == EINTR)) return;
        if (count <= 0) return close();
        m_input.append(buffer.data(), static_cast<std::size_t>(count));
        parse();
        if (static_cast<std::size_t>(count) < buffer.size()) return;
    }
}

// A handler may close the socket, which resets the input, so the position is a member.
void NoteSocket::parse() {
    while (m_input.size() - m_parsed >= kNoteLengthBytes) {
        const std::string_view rest = std::string_view(m_input).substr(m_parsed);
        const std::uint64_t length = base::readFixed64Be(rest.data());
        if (length > kMaxNoteBytes) return close();
        if (rest.size() < kNoteLengthBytes + length) break;
        auto note = decodeNote(rest.substr(kNoteLengthBytes, length));
        if (!note) return close();
        m_parsed += kNoteLengthBytes + length;
        m_handlers.received(std::move(*note));
    }
    m_input.erase(0, std::exchange(m_parsed, 0));
}

}  // namespace raftarium::rpc
