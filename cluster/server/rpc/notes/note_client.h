// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A NoteClient sends notes to the proxies of other members (note.h). A member has a proxy if its socket accepts a
// connection, so proxies can start and exit at any time. Edge thread only.
#pragma once

#include "cluster/server/rpc/notes/note_socket.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace raftarium::rpc {

class NoteClient {
public:
    using Flushed = std::function<void(telemetry::NodeId member)>;
    // With an empty directory, no member has a proxy.
    NoteClient(EdgeThread& edge, std::string directory, Flushed flushed);
    ~NoteClient();

    bool enabled() const { return !m_directory.empty(); }
    // Closes all connections for good. Each message that awaits a verdict gets its last one.
    void stop();

    // Notifies the receiver's proxy of a message that is about to be written to a stream. Returns false if the proxy
    // cannot read the note yet. The message must then wait for `flushed`, or its reply could overtake the note.
    [[nodiscard]] bool announce(const raft::Message& message, const telemetry::MessageKey& key);
    // Passes a message that arrived in a request to the fault gate of `key.sender`'s proxy. Returns false, and never
    // calls `onVerdict`, if the sender has no proxy. Otherwise the first verdict may come before this returns.
    bool submit(const raft::Message& message, const telemetry::MessageKey& key, OnVerdict onVerdict);

private:
    struct Link {
        std::unique_ptr<NoteSocket> socket;
        std::map<std::uint64_t, OnVerdict> awaiting;  // by ticket
    };
    Link* connect(telemetry::NodeId member);
    NoteSocket::Handlers handlersFor(telemetry::NodeId member, Link& link);

    EdgeThread& m_edge;
    std::string m_directory;
    Flushed m_flushed;
    std::map<telemetry::NodeId, Link> m_links;
    int m_spareSocket = -1;  // reused until it connects, so that a member without a proxy costs one system call
    std::uint64_t m_lastTicket = 0;
};

}  // namespace raftarium::rpc
