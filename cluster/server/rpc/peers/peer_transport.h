// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The way to the other members, by etcd's own peer protocol, so that they may be members of etcd. All of it runs on the
// edge thread, which also runs the raft loop: a message costs no change of threads. It also asks the leader what only
// the leader answers. These calls end when this member knows another leader, or none, because a frozen leader would not
// answer; and when their caller has left.
#pragma once

#include "cluster/server/node/messages/transport.h"
#include "cluster/server/node/node.h"
#include "cluster/server/rpc/api/leader_calls.h"
#include "cluster/server/rpc/edge/client_connections.h"
#include "cluster/server/rpc/peers/peer.h"
#include "cluster/server/rpc/peers/peer_access.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::rpc {

class PeerTransport final : public node::Transport, public Forwarder {
public:
    explicit PeerTransport(PeerAccess access = {}) : m_access(std::move(access)) {}
    ~PeerTransport() override;

    // Called once, on the edge thread, when a peer refuses this member because it was removed from the cluster. The log
    // entry of the removal may never reach it. Set this before start().
    void onRemoved(std::function<void()> callback) { m_whenRemoved = std::move(callback); }
    // Sets where the proxies of etcd members listen (notes/note.h). Call this before start().
    void setNotesDirectory(std::string directory) { m_notesDirectory = std::move(directory); }
    // Before node.start(); the node was created with this transport, and `edge` runs. `tls` may be null: then members
    // at https URLs cannot be reached. The answer to a broken certificate is the caller's.
    void start(node::Node& node, EdgeThread& edge, std::shared_ptr<tls::ClientContext> tls,
               const std::vector<std::string>& ownPeerUrls);
    // Closes all connections and ends all calls. Any thread but the edge's, while that runs.
    void stop();

    // node::Transport.
    void send(std::vector<node::Outgoing>& messages) override;
    void sendSnapshot(node::Outgoing message, const std::string& path, std::function<void(bool)> done) override;
    void setPeer(std::uint64_t id, const std::vector<std::string>& peerUrls) override;
    void removePeer(std::uint64_t id) override;
    std::int64_t connectedSince(std::uint64_t id) const override;
    bool reaches(std::uint64_t id, std::uint64_t incarnation) const override;
    node::MemberProgram programOf(std::uint64_t id) const override;
    std::string versionOf(std::uint64_t id) const override;

    // Forwarder. Edge thread.
    void forward(std::uint64_t member, const std::string& method, const std::string& request, Caller caller,
                 ForwardDone done) override;

    // Asks all other members at once, by GET; `done` runs when each has answered or the time is over, or never, if a
    // member is removed meanwhile. Edge thread.
    using Answers = std::map<std::uint64_t, base::Result<HttpAnswer>>;
    void askOthers(const std::string& target, const std::string& body, base::Nanoseconds within,
                   std::function<void(const Answers&)> done);

    // Another member asks for a stream of this one's messages. Edge thread.
    HttpTakeover openStream(const HttpRequest& request, StreamKind kind, ProtocolHost& host);
    // The sender of a request that is not refused says where it is asked. A member that is behind, or has no entry yet,
    // knows nobody who joined since, and has to answer its leader all the same (as etcd's remotes). Edge thread.
    void meet(const HttpRequest& request, std::uint64_t sender);
    // See Peer. With the counter 0 for a member that is not known. Edge thread.
    node::MessageId nextUncounted(std::uint64_t member);
    const PeerAccess& access() const { return m_access; }
    NoteClient& notes() { return *m_notes; }  // after start(), on the edge thread

private:
    struct Forward;
    void onEdge(std::function<void()> work);
    void watchForwards();
    void end();

    const PeerAccess m_access;
    std::map<std::uint64_t, std::vector<std::string>> m_early;  // peers that were set before start()
    EdgeThread* m_edge = nullptr;
    std::function<void()> m_whenRemoved;
    std::string m_notesDirectory;

    // Since start(), on the edge thread.
    std::optional<Dialer> m_dialer;
    std::optional<ClientConnections> m_connections;
    std::optional<NoteClient> m_notes;
    std::optional<PeerNetwork> m_network;
    std::map<std::uint64_t, std::unique_ptr<Peer>> m_peers;
    std::set<std::shared_ptr<Forward>> m_forwards;
    std::unique_ptr<EdgeTimer> m_forwardTimer;
    WorkThread m_snapshotWork;
    bool m_stopping = false;
};

}  // namespace raftarium::rpc
