// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/server/wire/message_codec.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kFirstRedial = 20 * base::kMillisecond;
constexpr base::Nanoseconds kLastRedial = 500 * base::kMillisecond;
constexpr base::Nanoseconds kStreamDialWithin = 2 * base::kSecond;
constexpr base::Nanoseconds kPostWithin = 5 * base::kSecond;
constexpr base::Nanoseconds kPostPause = 50 * base::kMillisecond;
constexpr std::size_t kPostsMax = 64;  // as in etcd

// A request of a client that a follower forwards keeps the id of the member that made it.
bool isForwarded(const raft::Message& message) {
    return message.type == raft::MessageType::prop || message.type == raft::MessageType::readIndex ||
           message.type == raft::MessageType::transferLeader;
}

}  // namespace

Peer::Peer(PeerNetwork& network, std::uint64_t id)
    : m_network(network),
      m_id(id),
      m_figures(network.node.figures().peers.of(id)),
      m_incoming{Incoming(network.connections.edge()), Incoming(network.connections.edge())},
      m_posts(network.connections),
      m_calls(network.connections),
      m_self(std::make_shared<Peer*>(this)) {}

Peer::~Peer() {
    *m_self = nullptr;
    for (StreamWriter* writer : m_writers)
        if (writer != nullptr) writer->abandon();
    for (Incoming& incoming : m_incoming)
        if (incoming.reader != nullptr) incoming.reader->abandon();
    if (m_connectedSince != 0) m_figures.connected.set(0);
}

const std::string& Peer::address() const {
    static const std::string kNone;
    return m_urls.empty() ? kNone : m_network.access.addressOf(m_urls[m_url % m_urls.size()]);
}

HttpHeaders Peer::headers() const {
    const auto url = base::Url::parse(address());
    const std::string host = !url || url->isUnix() ? "localhost" : url->address();
    return requestHeaders(m_network.node.status(), m_network.ownPeerUrls, m_network.access, m_id, host);
}

void Peer::setUrls(std::vector<std::string> urls) {
    if (urls == m_urls) return;
    m_urls = std::move(urls);
    m_url = 0;
    m_posts.setUrl(address());
    m_calls.setUrl(address());
    // Streams to where it was before would end by themselves, but late.
    for (Incoming& incoming : m_incoming)
        if (incoming.reader != nullptr) std::exchange(incoming.reader, nullptr)->abandon();
    dialNow();
}

// --- Sending -------------------------------------------------------------------------------------------------------

void Peer::send(node::Outgoing&& outgoing) {
    StreamWriter* writer = m_writers[at(StreamKind::messages)];
    if (outgoing.message.type == raft::MessageType::app && m_writers[at(StreamKind::appends)] != nullptr)
        writer = m_writers[at(StreamKind::appends)];
    if (writer == nullptr) return post(std::move(outgoing));
    if (m_network.notes.enabled() && writer->hasRoomFor(outgoing.message)) {
        const node::NodeStatus self = m_network.node.status();
        if (!m_network.notes.announce(outgoing.message, {self.nodeId, self.incarnation, outgoing.counter}))
            writer->setPaused(true);
    }
    if (!writer->add(std::move(outgoing))) lost(1);
}

void Peer::resumeStreams() {
    for (StreamWriter* writer : m_writers)
        if (writer != nullptr) writer->setPaused(false);
}

void Peer::post(node::Outgoing&& outgoing) {
    if (m_posts.open() >= kPostsMax || m_network.connections.edge().now() < m_postsAgain || m_urls.empty())
        return lost(1);
    std::string body;
    wire::encodeMessage(outgoing.message, body);
    HttpHeaders head = headers();
    head.emplace_back("Content-Type", "application/protobuf");
    head.emplace_back("X-Message-Counter", std::to_string(outgoing.counter));
    m_figures.bytesSent.add(body.size());
    m_posts.ask(httpRequest("POST", "/raft", head, body), kPostWithin,
                [this, self = m_self](const base::Result<HttpAnswer>& answer) {
                    if (*self == nullptr || (answer && answer->head.status == 204)) return;
                    m_postsAgain = m_network.connections.edge().now() + kPostPause;
                    if (answer) refused(answer->head.status, answer->body);
                    lost(1);
                });
}

void Peer::lost(std::size_t messages) {
    m_figures.sendFailures.add(messages);
    m_network.node.post([id = m_id](node::RaftLoop& raft) { raft.peerUnreachable(id); });
}

std::unique_ptr<Protocol> Peer::openStream(ProtocolHost& host, StreamKind kind, const PeerSelf& other) {
    m_other = other;
    StreamWriter*& writer = m_writers[at(kind)];
    if (writer != nullptr) std::exchange(writer, nullptr)->abandon();  // it has opened a new one
    std::string head = "HTTP/1.1 200 OK\r\nConnection: close\r\n";
    for (const auto& [name, value] : responseHeaders(m_network.node.status()))
        head.append(name).append(": ").append(value).append("\r\n");
    head += "\r\n";
    auto made = std::make_unique<StreamWriter>(host, *this, m_figures, kind, other.incarnation != 0, std::move(head));
    writer = made.get();
    connected();
    dialNow();  // it runs: whoever waits for the next attempt need not wait
    return made;
}

void Peer::writerEnded(StreamWriter& writer, std::size_t lostMessages) {
    StreamWriter*& kept = m_writers[at(writer.kind())];
    if (kept != &writer) return;
    kept = nullptr;
    disconnected();
    lost(lostMessages);
}

// --- Receiving -----------------------------------------------------------------------------------------------------

void Peer::dialNow() {
    for (const StreamKind kind : {StreamKind::messages, StreamKind::appends}) {
        m_incoming[at(kind)].retryAfter = kFirstRedial;
        dial(kind);
    }
}

void Peer::dial(StreamKind kind) {
    Incoming& incoming = m_incoming[at(kind)];
    if (incoming.reader != nullptr || m_urls.empty() || std::exchange(incoming.dialing, true)) return;
    incoming.retry.stop();
    m_network.connections.open(
        address(), kStreamDialWithin,
        [this, kind, self = m_self](ProtocolHost& host) -> std::unique_ptr<Protocol> {
            if (*self == nullptr) return std::make_unique<ClosedProtocol>();
            const std::uint64_t own = m_network.node.status().nodeId;
            std::string request = httpRequest("GET", std::string(streamPath(kind)) + base::hexId(own), headers());
            auto reader = std::make_unique<StreamReader>(host, *this, kind, m_id, own, std::move(request));
            m_incoming[at(kind)].dialing = false;
            m_incoming[at(kind)].reader = reader.get();
            return reader;
        },
        [this, kind, self = m_self](const std::string& why) {
            if (*self == nullptr) return;
            m_incoming[at(kind)].dialing = false;
            notReached(why);
            disconnected();
            dialLater(kind);
        });
}

void Peer::dialLater(StreamKind kind) {
    Incoming& incoming = m_incoming[at(kind)];
    ++m_url;
    m_posts.setUrl(address());
    m_calls.setUrl(address());
    incoming.retry.start(incoming.retryAfter, [this, kind] { dial(kind); });
    incoming.retryAfter = std::min(2 * incoming.retryAfter, kLastRedial);
}

void Peer::readerOpened(StreamReader& reader, const PeerSelf& peer) {
    m_other = peer;
    m_other.id = m_id;
    m_messageIncarnation = reader.messageIncarnation();
    m_incoming[at(reader.kind())].retryAfter = kFirstRedial;
    m_lastRefusal.clear();
    if (const base::Nanoseconds after = m_reachability.succeeded(m_network.connections.edge().now()); after > 0)
        m_network.node.warn("member " + name() + " is reachable again after " + std::to_string(after / base::kSecond) +
                            " s");
    connected();
}

bool Peer::received(raft::Message&& message, std::uint64_t counter) {
    if (message.from != m_id && !isForwarded(message)) return false;
    m_network.node.receive(std::move(message), m_messageIncarnation == 0
                                                   ? nextUncounted()
                                                   : node::MessageId{m_id, m_messageIncarnation, counter});
    return true;
}

void Peer::readerEnded(StreamReader& reader, int status, const std::string& why) {
    Incoming& incoming = m_incoming[at(reader.kind())];
    if (incoming.reader != &reader) return;
    incoming.reader = nullptr;
    disconnected();
    if (status != 0)
        refused(status, why);
    else
        notReached(address() + ": " + why);
    dialLater(reader.kind());
}

// --- Both ----------------------------------------------------------------------------------------------------------

// The statuses are those of streamRefusal() and, for a message by itself, of etcd.
void Peer::refused(int status, const std::string& why) {
    if (status == 410 || status == 403) return m_network.toldRemoved();
    if (status == 409) {
        m_network.node.post([why](node::RaftLoop& raft) { raft.knownToPeer(why); });
    } else if (status != 404 && std::exchange(m_lastRefusal, why) != why) {  // 404: it does not know this one yet
        m_network.node.warn("member " + name() + " rejected this member: " + why);
    }
}

std::string Peer::name() const {
    const node::Membership known = m_network.node.membership();
    const auto member = known.members.find(m_id);
    const std::string id = base::hexId(m_id);
    return member == known.members.end() || member->second.name.empty() ? id : member->second.name + " (" + id + ")";
}

void Peer::notReached(const std::string& urlAndWhy) {
    if (m_reachability.failed(m_network.connections.edge().now()))
        m_network.node.warn("member " + name() + " is unreachable: " + urlAndWhy + "; will keep retrying");
}

void Peer::connected() {
    if (m_connectedSince != 0) return;
    m_connectedSince = m_network.node.clock().monotonicNow();
    m_figures.connected.set(1);
}

void Peer::disconnected() {
    if (std::exchange(m_connectedSince, 0) == 0) return;
    m_figures.connected.set(0);
    m_figures.disconnected.add();
}

}  // namespace raftarium::rpc
