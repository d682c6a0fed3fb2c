// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One other member of the cluster. Each side opens two streams, by which the other one sends: appends, and all other
// messages. While there is no stream to it, a message goes by a request of its own. What cannot be sent is dropped, and
// the raft loop is told; it repeats what matters. Edge thread only.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/edge/http_client.h"
#include "cluster/server/rpc/notes/note_client.h"
#include "cluster/server/rpc/peers/peer_access.h"
#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/rpc/peers/reachability.h"
#include "cluster/server/rpc/peers/stream_reader.h"
#include "cluster/server/rpc/peers/stream_writer.h"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::rpc {

// What all members are reached with.
struct PeerNetwork {
    node::Node& node;
    ClientConnections& connections;
    const PeerAccess& access;
    NoteClient& notes;
    std::vector<std::string> ownPeerUrls;
    std::function<void()> toldRemoved;  // another member says that this one is no member any more
};

class Peer final : public StreamWriter::Owner, public StreamReader::Owner {
public:
    Peer(PeerNetwork& network, std::uint64_t id);
    ~Peer() override;

    void setUrls(std::vector<std::string> urls);  // dials with the first ones
    void send(node::Outgoing&& outgoing);
    void resumeStreams();  // its proxy has all notes about the queued messages
    // The other member, which says this of itself, has asked for a stream: what speaks on its connection.
    std::unique_ptr<Protocol> openStream(ProtocolHost& host, StreamKind kind, const PeerSelf& other);

    // For a message of a member of etcd, which gives them no ids. Each receiver counts them itself, and adds its own
    // incarnation: so they differ from those that another receiver has counted.
    node::MessageId nextUncounted() { return {m_id, m_network.node.status().incarnation, ++m_uncounted}; }

    // Monotonic ns; 0 = no stream is open, or one has failed and not been opened again.
    std::int64_t connectedSince() const { return m_connectedSince; }
    // Returns true if both streams to this process of the member are open.
    bool hasStreamsTo(std::uint64_t incarnation) const {
        return m_other.incarnation == incarnation && m_writers[0] != nullptr && m_writers[1] != nullptr;
    }
    // What it last said of itself; empty version: nothing yet.
    const PeerSelf& other() const { return m_other; }
    const std::string& address() const;      // the URL where it is asked now
    HttpHeaders headers() const;             // of a request to it
    HttpClient& calls() { return m_calls; }  // for what only a leader answers

private:
    struct Incoming {
        explicit Incoming(EdgeThread& edge) : retry(edge) {}
        StreamReader* reader = nullptr;  // its connection owns it
        bool dialing = false;
        EdgeTimer retry;
        base::Nanoseconds retryAfter = 0;
    };
    static std::size_t at(StreamKind kind) { return static_cast<std::size_t>(kind); }
    void dial(StreamKind kind);
    void dialLater(StreamKind kind);
    void dialNow();
    void post(node::Outgoing&& outgoing);
    void lost(std::size_t messages);
    void refused(int status, const std::string& why);
    std::string name() const;  // for the log: "n2 (8211f1d0f64f3269)"
    void notReached(const std::string& urlAndWhy);
    void connected();
    void disconnected();

    // StreamWriter::Owner, StreamReader::Owner.
    void writerEnded(StreamWriter& writer, std::size_t lost) override;
    void readerOpened(StreamReader& reader, const PeerSelf& peer) override;
    bool received(raft::Message&& message, std::uint64_t counter) override;
    void receivedBytes(std::size_t bytes) override { m_figures.bytesReceived.add(bytes); }
    void messageUnreadable() override { m_figures.receiveFailures.add(); }
    // Closing a stream could lose a message, which a cluster in lockstep would wait for.
    bool allowsSilence() const override { return m_network.node.clock().isInLockstep(); }
    void readerEnded(StreamReader& reader, int status, const std::string& why) override;

    PeerNetwork& m_network;
    const std::uint64_t m_id;
    node::PeerFigures& m_figures;
    std::vector<std::string> m_urls;
    std::size_t m_url = 0;
    PeerSelf m_other;
    std::uint64_t m_messageIncarnation = 0;    // see StreamReader
    std::uint64_t m_uncounted = 0;             // messages that came without a counter
    std::array<StreamWriter*, 2> m_writers{};  // by StreamKind; their connections own them
    std::array<Incoming, 2> m_incoming;        // likewise
    HttpClient m_posts;
    HttpClient m_calls;
    base::Nanoseconds m_postsAgain = 0;  // until then nothing is posted, because that has just failed
    std::int64_t m_connectedSince = 0;
    std::string m_lastRefusal;  // logged once
    Reachability m_reachability;
    const std::shared_ptr<Peer*> m_self;  // null behind it: this is gone
};

}  // namespace raftarium::rpc
