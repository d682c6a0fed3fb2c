// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer_transport.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/server/node/config/flag_values.h"
#include "cluster/server/rpc/peers/leader_requests.h"
#include "cluster/server/rpc/peers/snapshot_upload.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kForwardWithin = 5 * base::kSecond;
constexpr base::Nanoseconds kForwardLook = 50 * base::kMillisecond;
constexpr std::size_t kMetMax = 64;  // more members than any cluster has

}  // namespace

// A call that the leader answers, until `done` has run.
struct PeerTransport::Forward {
    std::uint64_t to = 0;
    Caller caller;
    ForwardDone done;

    void finish(CallStatus status, std::string response) {
        if (const ForwardDone tell = std::exchange(done, nullptr)) tell(std::move(status), std::move(response));
    }
};

PeerTransport::~PeerTransport() = default;

void PeerTransport::start(node::Node& node, EdgeThread& edge, std::shared_ptr<tls::ClientContext> tls,
                          const std::vector<std::string>& ownPeerUrls) {
    m_edge = &edge;
    edge.runAndWait([&] {
        m_dialer.emplace(std::move(tls));
        m_dialer->start();
        m_connections.emplace(edge, *m_dialer);
        const auto toldRemoved = [this] {
            if (const auto tell = std::exchange(m_whenRemoved, nullptr)) tell();
        };
        m_notes.emplace(edge, m_notesDirectory, [this](std::uint64_t member) {
            if (const auto peer = m_peers.find(member); peer != m_peers.end()) peer->second->resumeStreams();
        });
        m_network.emplace(PeerNetwork{node, *m_connections, m_access, *m_notes, ownPeerUrls, toldRemoved});
        m_forwardTimer = std::make_unique<EdgeTimer>(edge);
        for (const auto& [id, urls] : std::exchange(m_early, {})) setPeer(id, urls);
    });
}

void PeerTransport::stop() {
    if (m_edge == nullptr) return;
    m_snapshotWork.stop();
    m_edge->runAndWait([this] { end(); });
    m_dialer->stop();
    m_edge->runAndWait([] {});  // what the dialer had posted
    m_edge->runAndWait([] {});  // the connections that this has ended
    m_connections.reset();
}

void PeerTransport::end() {
    m_stopping = true;
    for (const auto& forward : std::exchange(m_forwards, {}))
        forward->finish({StatusCode::unavailable, "this member is shutting down"}, {});
    m_forwardTimer.reset();
    m_notes->stop();
    m_peers.clear();
    m_connections->end();
}

// The raft loop calls from the edge thread, but for its first start.
void PeerTransport::onEdge(std::function<void()> work) {
    if (m_edge->onThread()) return work();
    m_edge->post(std::move(work));
}

void PeerTransport::setPeer(std::uint64_t id, const std::vector<std::string>& peerUrls) {
    if (m_edge == nullptr) {
        m_early[id] = peerUrls;
        return;
    }
    onEdge([this, id, peerUrls] {
        if (m_stopping) return;
        std::unique_ptr<Peer>& peer = m_peers[id];
        if (peer == nullptr) peer = std::make_unique<Peer>(*m_network, id);
        peer->setUrls(peerUrls);
    });
}

void PeerTransport::removePeer(std::uint64_t id) {
    if (m_edge == nullptr) {
        m_early.erase(id);
        return;
    }
    // What was sent to it before still goes: it may be how the member learns of its removal.
    onEdge([this, id] { m_peers.erase(id); });
}

void PeerTransport::send(std::vector<node::Outgoing>& messages) {
    for (node::Outgoing& outgoing : messages) {
        const auto found = m_peers.find(outgoing.message.to);
        if (found == m_peers.end()) continue;
        m_network->node.clockSlot().messageSentTo(outgoing.message.to);
        found->second->send(std::move(outgoing));
    }
    messages.clear();
}

std::int64_t PeerTransport::connectedSince(std::uint64_t id) const {
    const auto found = m_peers.find(id);
    return found == m_peers.end() ? 0 : found->second->connectedSince();
}

bool PeerTransport::reaches(std::uint64_t id, std::uint64_t incarnation) const {
    const auto found = m_peers.find(id);
    return found != m_peers.end() && found->second->hasStreamsTo(incarnation);
}

node::MemberProgram PeerTransport::programOf(std::uint64_t id) const {
    const auto found = m_peers.find(id);
    if (found == m_peers.end() || found->second->other().version.empty()) return node::MemberProgram::notKnown;
    return found->second->other().incarnation != 0 ? node::MemberProgram::ours : node::MemberProgram::other;
}

std::string PeerTransport::versionOf(std::uint64_t id) const {
    const auto found = m_peers.find(id);
    return found == m_peers.end() ? std::string() : found->second->other().version;
}

void PeerTransport::meet(const HttpRequest& request, std::uint64_t sender) {
    if (m_stopping || sender == 0 || sender == m_network->node.status().nodeId || m_peers.contains(sender) ||
        m_peers.size() >= kMetMax)
        return;
    std::vector<std::string> urls;
    for (std::string& url : node::splitList(std::string(request.header("x-peerurls"))))
        if (base::Url::parse(url)) urls.push_back(std::move(url));
    if (!urls.empty()) setPeer(sender, urls);
}

node::MessageId PeerTransport::nextUncounted(std::uint64_t member) {
    const auto peer = m_peers.find(member);
    return peer == m_peers.end() ? node::MessageId{member, 0, 0} : peer->second->nextUncounted();
}

HttpTakeover PeerTransport::openStream(const HttpRequest& request, StreamKind kind, ProtocolHost& host) {
    const std::string_view path = request.path();
    const std::string_view name = path.substr(path.rfind('/') + 1);
    const std::uint64_t from = base::parseHexId(name).value_or(0);
    if (auto refusal = streamRefusal(request, from, m_network->node, m_access)) return std::move(*refusal);
    const auto peer = m_peers.find(from);
    if (m_stopping || peer == m_peers.end()) {
        meet(request, from);  // it asks again
        return HttpResponse::error(404, "error sender not found");
    }
    return peer->second->openStream(
        host, kind, peerSelfOf(name, request.header(kIncarnationHeader), request.header(kServerVersionHeader)));
}

// --- Snapshots -----------------------------------------------------------------------------------------------------

void PeerTransport::sendSnapshot(node::Outgoing outgoing, const std::string& path, std::function<void(bool)> done) {
    if (m_edge == nullptr) return done(false);
    const auto kept = std::make_shared<node::Outgoing>(std::move(outgoing));
    onEdge([this, kept, path, done = std::move(done)] {
        const auto peer = m_peers.find(kept->message.to);
        if (m_stopping || peer == m_peers.end()) return done(false);
        node::SnapshotFigures& figures = m_network->node.figures().peers.of(kept->message.to).storesSent;
        figures.begin();
        const base::Nanoseconds began = monotonicNow();
        HttpHeaders headers = peer->second->headers();
        headers.emplace_back("X-Message-Counter", std::to_string(kept->counter));
        SnapshotUpload upload{
            peer->second->address(),
            std::move(headers),
            kept->message,
            path,
            peer->second->other().incarnation != 0,
            [this, to = kept->message.to](std::uint64_t sent, std::uint64_t total) {
                m_network->node.post([to, sent, total](node::RaftLoop& raft) { raft.snapshotSent(to, sent, total); });
            }};
        uploadSnapshot(*m_connections, m_snapshotWork, std::move(upload),
                       [this, done, &figures, began](const base::Status& sent) {
                           figures.end(sent.ok(), monotonicNow() - began);
                           if (!sent) m_network->node.warn("snapshot: " + sent.error().text);
                           done(sent.ok());
                       });
    });
}

// --- Calls to the leader -------------------------------------------------------------------------------------------

void PeerTransport::forward(std::uint64_t member, const std::string& method, const std::string& request, Caller caller,
                            ForwardDone done) {
    const auto peer = m_peers.find(member);
    auto asked = leaderRequest(method, request);
    if (m_stopping || peer == m_peers.end() || !asked)
        return done({StatusCode::unavailable, "no connection to member " + base::hexId(member)}, {});
    const auto forward = std::make_shared<Forward>(Forward{member, std::move(caller), std::move(done)});
    m_forwards.insert(forward);
    base::Nanoseconds within = kForwardWithin;
    if (forward->caller.deadline != 0) within = std::min(within, forward->caller.deadline - monotonicNow());
    HttpHeaders headers = peer->second->headers();
    headers.emplace_back("Content-Type", "application/protobuf");
    // The leader asks who promotes, as etcd does since late 3.5.
    if (method == kMemberPromote && !forward->caller.token.empty())
        headers.emplace_back("Authorization", forward->caller.token);
    peer->second->calls().ask(httpRequest("POST", asked->target, headers, asked->body), within,
                              [this, forward, method, request](const base::Result<HttpAnswer>& answer) {
                                  m_forwards.erase(forward);
                                  if (!answer)
                                      return forward->finish({StatusCode::unavailable, answer.error().text}, {});
                                  std::string response;
                                  const CallStatus status = leaderAnswer(method, request, *answer, response);
                                  forward->finish(status, std::move(response));
                              });
    if (!m_forwardTimer->pending()) m_forwardTimer->start(kForwardLook, [this] { watchForwards(); });
}

void PeerTransport::askOthers(const std::string& target, const std::string& body, base::Nanoseconds within,
                              std::function<void(const Answers&)> done) {
    struct Asked {
        Answers answers;
        std::size_t left = 0;
        std::function<void(const Answers&)> done;
    };
    const node::Membership known = m_network->node.membership();
    std::vector<std::pair<std::uint64_t, Peer*>> members;
    for (const auto& [id, peer] : m_peers)
        if (known.members.contains(id)) members.emplace_back(id, peer.get());
    if (m_stopping || members.empty()) return done({});
    const auto asked = std::make_shared<Asked>(Asked{{}, members.size(), std::move(done)});
    for (const auto& [id, peer] : members) {
        HttpHeaders headers = peer->headers();
        headers.emplace_back("Content-Type", "application/json");
        peer->calls().ask(httpRequest("GET", target, headers, body), within,
                          [asked, peerId = id](base::Result<HttpAnswer> answer) {
                              asked->answers.emplace(peerId, std::move(answer));
                              if (--asked->left == 0) asked->done(asked->answers);
                          });
    }
}

void PeerTransport::watchForwards() {
    const std::uint64_t leader = m_network->node.status().leader;
    std::vector<std::shared_ptr<Forward>> over;
    for (const auto& forward : m_forwards)
        if (forward->to != leader || (forward->caller.hasLeft && forward->caller.hasLeft())) over.push_back(forward);
    for (const auto& forward : over) {
        m_forwards.erase(forward);
        // Later calls would wait behind it.
        if (const auto peer = m_peers.find(forward->to); peer != m_peers.end() && forward->to != leader)
            peer->second->calls().close("the leader has changed");
        forward->finish({StatusCode::unavailable, "the call was abandoned"}, {});
    }
    if (!m_forwards.empty()) m_forwardTimer->start(kForwardLook, [this] { watchForwards(); });
}

}  // namespace raftarium::rpc
