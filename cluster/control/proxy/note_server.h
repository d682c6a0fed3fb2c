// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The NoteServer listens on a proxy's socket in the notes directory (rpc/notes/note.h). Edge thread only.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/rpc/notes/note_socket.h"

#include <functional>
#include <memory>
#include <poll.h>
#include <string>
#include <vector>

namespace raftarium::proxy {

class NoteServer final : rpc::Polled {
public:
    // `reply` sends verdicts for a submitted message, and may be kept. It is null for other notes.
    using OnNote = std::function<void(rpc::Note&& note, rpc::OnVerdict reply)>;
    NoteServer(rpc::EdgeThread& edge, OnNote onNote) : m_edge(edge), m_onNote(std::move(onNote)), m_retry(edge) {}
    ~NoteServer() override { stop(); }

    // Creates the directory if needed. Errors name the flag.
    base::Status start(const std::string& directory, telemetry::NodeId self);
    void stop();
    // Handles every note that has been written so far, without waiting for the next turn.
    void drain();

private:
    void ready(std::uint32_t events) override;
    void serve(int descriptor);

    rpc::EdgeThread& m_edge;
    const OnNote m_onNote;
    std::string m_path;
    int m_listener = -1;
    rpc::EdgeTimer m_retry;
    std::vector<std::shared_ptr<rpc::NoteSocket>> m_sockets;
    std::vector<pollfd> m_polled;  // kept for its capacity
};

}  // namespace raftarium::proxy
