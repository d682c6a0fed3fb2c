// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The MessageRouter decides what happens to each Raft message of the proxy's member. As in our own nodes, the sender's
// side assigns the key, publishes MessageSent and applies the link's faults, and the receiver's side publishes
// MessageReceived. A message passes through only one of the two proxies, so the other one learns of it from a note:
//
//   on a stream   it passes the sender's proxy, which announces it to the receiver's proxy
//   in a request  it passes the receiver's proxy, which submits it to the sender's proxy and awaits the verdict
//
// If the sender of a request has no proxy, the receiver's proxy applies the faults that it was given for that link.
// Edge thread only.
#pragma once

#include "cluster/control/proxy/arrivals.h"
#include "cluster/control/proxy/link_gate.h"
#include "cluster/control/proxy/note_server.h"
#include "cluster/control/proxy/proxy_options.h"
#include "cluster/server/rpc/notes/note_client.h"

#include <map>
#include <utility>
#include <vector>

namespace raftarium::rpc {
class StreamWriter;
enum class StreamKind : std::uint8_t;
}  // namespace raftarium::rpc

namespace raftarium::proxy {

class MessageRouter {
public:
    // All arguments must outlive the router.
    MessageRouter(rpc::EdgeThread& edge, const ProxyOptions& options, EventPublisher& events,
                  evidence::NodeObserver& observer);

    base::Status start();
    void stop();  // the observer is not used after this

    // The writer sends to `peer` from now on, in place of any earlier writer of its kind.
    void attach(telemetry::NodeId peer, rpc::StreamWriter& writer);
    void detach(telemetry::NodeId peer, const rpc::StreamWriter& writer);
    std::vector<telemetry::NodeId> connectedPeers() const;

    // Call this before handling bytes that the member has sent, so that the requests precede their replies.
    void readNotes() { m_noteServer.drain(); }
    // The member has sent a message. It gets a new key if the counter is 0. Without `onVerdict`, it goes to a stream.
    void sent(raft::Message&& message, telemetry::MessageKey key, rpc::OnVerdict onVerdict = nullptr);
    // A message for the member has arrived in a request. The first verdict may come before this returns.
    void admit(const raft::Message& message, telemetry::MessageKey key, rpc::OnVerdict onVerdict);

    LinkGate& gate() { return m_gate; }
    Arrivals& arrivals() { return m_arrivals; }

private:
    telemetry::MessageKey withCounter(const telemetry::MessageKey& key);
    rpc::StreamWriter* writerOf(telemetry::NodeId peer, rpc::StreamKind kind) const;
    void writeToStream(node::GatedMessage&& gated);
    void onNote(rpc::Note&& note, rpc::OnVerdict reply);

    const ProxyOptions& m_options;
    const telemetry::NodeId m_self;
    EventPublisher& m_events;
    evidence::NodeObserver& m_observer;
    std::map<std::pair<telemetry::NodeId, rpc::StreamKind>, rpc::StreamWriter*> m_writers;
    LinkGate m_gate;
    Arrivals m_arrivals;
    rpc::NoteClient m_noteClient;
    NoteServer m_noteServer;
    std::uint64_t m_lastCounter = 0;
};

}  // namespace raftarium::proxy
