// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/message_router.h"

#include "cluster/server/rpc/peers/stream_writer.h"

namespace raftarium::proxy {

MessageRouter::MessageRouter(rpc::EdgeThread& edge, const ProxyOptions& options, EventPublisher& events,
                             evidence::NodeObserver& observer)
    : m_options(options),
      m_self(options.node.id),
      m_events(events),
      m_observer(observer),
      m_gate(edge, m_self, options.node.incarnation ^ m_self, events,
             [this](node::GatedMessage&& gated) { writeToStream(std::move(gated)); }),
      m_arrivals(edge, events, observer, options.node.pid),
      m_noteClient(edge, options.notesDirectory,
                   [this](telemetry::NodeId peer) {
                       for (const auto& [stream, writer] : m_writers)
                           if (stream.first == peer) writer->setPaused(false);
                   }),
      m_noteServer(edge,
                   [this](rpc::Note&& note, rpc::OnVerdict reply) { onNote(std::move(note), std::move(reply)); }) {}

base::Status MessageRouter::start() {
    return m_options.notesDirectory.empty() ? base::Status() : m_noteServer.start(m_options.notesDirectory, m_self);
}

void MessageRouter::stop() {
    m_noteServer.drain();
    m_noteServer.stop();
    m_noteClient.stop();
    m_gate.stop();
    m_arrivals.stop();
}

void MessageRouter::attach(telemetry::NodeId peer, rpc::StreamWriter& writer) {
    if (rpc::StreamWriter* earlier = std::exchange(m_writers[{peer, writer.kind()}], &writer)) earlier->drain();
}

void MessageRouter::detach(telemetry::NodeId peer, const rpc::StreamWriter& writer) {
    if (writerOf(peer, writer.kind()) == &writer) m_writers.erase({peer, writer.kind()});
}

rpc::StreamWriter* MessageRouter::writerOf(telemetry::NodeId peer, rpc::StreamKind kind) const {
    const auto found = m_writers.find({peer, kind});
    return found == m_writers.end() ? nullptr : found->second;
}

std::vector<telemetry::NodeId> MessageRouter::connectedPeers() const {
    std::vector<telemetry::NodeId> peers;
    for (const auto& [stream, writer] : m_writers)
        if (stream.second == rpc::StreamKind::messages) peers.push_back(stream.first);
    return peers;
}

telemetry::MessageKey MessageRouter::withCounter(const telemetry::MessageKey& key) {
    return key.counter != 0 ? key : telemetry::MessageKey{key.sender, m_options.node.incarnation, ++m_lastCounter};
}

void MessageRouter::sent(raft::Message&& message, telemetry::MessageKey key, rpc::OnVerdict onVerdict) {
    key = withCounter(key);
    m_arrivals.reportAll();
    m_observer.onSent(message, key);
    m_events.publish(telemetry::MessageSent{describe(message, key)}, telemetry::Source::wire);
    m_gate.filter(std::move(message), key, std::move(onVerdict));
}

void MessageRouter::writeToStream(node::GatedMessage&& gated) {
    const raft::Message& message = gated.message;
    rpc::StreamWriter* writer =
        message.type == raft::MessageType::app ? writerOf(message.to, rpc::StreamKind::appends) : nullptr;
    if (writer == nullptr) writer = writerOf(message.to, rpc::StreamKind::messages);
    if (writer == nullptr || !writer->hasRoomFor(message)) {
        const bool full = writer != nullptr && !writer->closing();
        const auto reason = full ? telemetry::DropReason::queueFull : telemetry::DropReason::unreachable;
        return m_events.publish(telemetry::MessageDropped{describe(message, gated.id), reason},
                                telemetry::Source::wire);
    }
    if (!m_noteClient.announce(message, gated.id)) writer->setPaused(true);
    writer->add({std::move(gated.message), gated.id.counter});
}

void MessageRouter::admit(const raft::Message& message, telemetry::MessageKey key, rpc::OnVerdict onVerdict) {
    // A cut is set at both ends, and this end may be the only one that knows it yet.
    auto enforceCut = [this, onVerdict, description = describe(message, key)](rpc::Verdict verdict) mutable {
        if (verdict.copies > 0 && m_gate.isCut(description.from, m_self)) {
            description.key = verdict.key;
            m_events.publish(telemetry::MessageDropped{description, telemetry::DropReason::linkCut, true},
                             telemetry::Source::wire);
            verdict.copies = 0;
        }
        onVerdict(verdict);
    };
    if (!m_noteClient.submit(message, key, std::move(enforceCut)))
        m_gate.filter(message, withCounter(key), std::move(onVerdict));
}

void MessageRouter::onNote(rpc::Note&& note, rpc::OnVerdict reply) {
    const telemetry::MessageKey& key = note.verdict.key;
    if (note.kind == rpc::NoteKind::submitted) {
        if (key.sender != m_self) return reply({});
        sent(std::move(note.message), key, std::move(reply));
    } else if (note.kind == rpc::NoteKind::delivered && note.message.to == m_self) {
        telemetry::Message description = describe(note.message, key);
        description.bytes = static_cast<std::uint32_t>(note.bytes);
        m_arrivals.settle(m_arrivals.expect(note.message, description), true);
    }
}

}  // namespace raftarium::proxy
