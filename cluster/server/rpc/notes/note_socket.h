// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A NoteSocket is one end of a connection that carries notes. It writes a note at once instead of at the end of the
// turn, so that the note is readable before the message that it describes has left. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/edge_thread.h"
#include "cluster/server/rpc/notes/note.h"

#include <functional>
#include <string>

namespace raftarium::rpc {

class NoteSocket final : public Polled {
public:
    // The handlers may use the socket, but must not destroy it.
    struct Handlers {
        std::function<void(Note&&)> received;
        std::function<void()> flushed = nullptr;  // the backlog was written, or discarded by close()
        std::function<void()> closed = nullptr;
    };
    NoteSocket(EdgeThread& edge, Handlers handlers) : m_edge(edge), m_handlers(std::move(handlers)) {}
    ~NoteSocket() override;

    // Takes ownership of a connected, non-blocking socket. A closed NoteSocket can be opened again.
    void open(int descriptor);
    void close();
    bool isOpen() const { return m_descriptor >= 0; }
    int descriptor() const { return m_descriptor; }

    // Closes the connection if the other end has fallen too far behind. Does nothing on a closed socket.
    void send(const Note& note);
    bool hasBacklog() const { return !m_output.empty(); }
    // Handles all notes that have arrived. A malformed note closes the connection.
    void read();

private:
    void ready(std::uint32_t events) override;
    void write();
    void parse();

    EdgeThread& m_edge;
    Handlers m_handlers;
    int m_descriptor = -1;
    std::string m_input;
    std::size_t m_parsed = 0;  // bytes of m_input
    std::string m_output;
};

}  // namespace raftarium::rpc
