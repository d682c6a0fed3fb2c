// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/notes/note_client.h"

#include "cluster/server/rpc/edge/socket_address.h"
#include "cluster/server/wire/message_codec.h"

#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

// This is more than a proxy's gate holds, so it is reached only if the proxy has stopped responding.
constexpr std::size_t kMaxAwaitedVerdicts = 16'384;

}  // namespace

NoteClient::NoteClient(EdgeThread& edge, std::string directory, Flushed flushed)
    : m_edge(edge), m_directory(std::move(directory)), m_flushed(std::move(flushed)) {}

NoteClient::~NoteClient() {
    if (m_spareSocket >= 0) close(m_spareSocket);
}

void NoteClient::stop() {
    m_directory.clear();
    for (auto& [member, link] : m_links) link.socket->close();
}

NoteClient::Link* NoteClient::connect(telemetry::NodeId member) {
    if (!enabled()) return nullptr;
    if (const auto known = m_links.find(member); known != m_links.end() && known->second.socket->isOpen())
        return &known->second;
    const auto address = SocketAddress::ofPath(noteSocketPath(m_directory, member));
    if (m_spareSocket < 0) m_spareSocket = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (!address || m_spareSocket < 0 || ::connect(m_spareSocket, address->get(), address->length) != 0) return nullptr;
    Link& link = m_links[member];
    if (!link.socket) link.socket = std::make_unique<NoteSocket>(m_edge, handlersFor(member, link));
    link.socket->open(std::exchange(m_spareSocket, -1));
    return link.socket->isOpen() ? &link : nullptr;
}

NoteSocket::Handlers NoteClient::handlersFor(telemetry::NodeId member, Link& link) {
    const auto received = [&link](Note&& note) {
        const auto found = link.awaiting.find(note.ticket);
        if (note.kind != NoteKind::verdict || found == link.awaiting.end()) return;
        const OnVerdict onVerdict = found->second;
        if (note.verdict.last) link.awaiting.erase(found);
        onVerdict(note.verdict);
    };
    // The messages that a proxy held are lost with it.
    const auto closed = [&link] {
        for (const auto& [ticket, onVerdict] : std::exchange(link.awaiting, {})) onVerdict({});
    };
    return {received, [this, member] { m_flushed(member); }, closed};
}

bool NoteClient::announce(const raft::Message& message, const telemetry::MessageKey& key) {
    Link* const link = connect(message.to);
    if (link == nullptr) return true;
    link->socket->send({NoteKind::delivered, 0, wire::encodedMessageSize(message), {key}, withoutPayloads(message)});
    return !link->socket->hasBacklog();
}

bool NoteClient::submit(const raft::Message& message, const telemetry::MessageKey& key, OnVerdict onVerdict) {
    Link* const link = connect(key.sender);
    if (link == nullptr) return false;
    if (link->awaiting.size() >= kMaxAwaitedVerdicts) {
        onVerdict({});
        return true;
    }
    link->awaiting.emplace(++m_lastTicket, std::move(onVerdict));
    link->socket->send({NoteKind::submitted, m_lastTicket, 0, {key}, message});
    return true;
}

}  // namespace raftarium::rpc
