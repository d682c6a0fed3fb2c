// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/control/proxy/fake_member.h"

#include "cluster/common/base/check.h"
#include "cluster/common/base/coding.h"
#include "cluster/server/rpc/edge/edge_server.h"
#include "cluster/server/rpc/edge/http_client.h"
#include "cluster/server/rpc/peers/stream_reader.h"
#include "cluster/server/rpc/peers/stream_writer.h"
#include "cluster/server/wire/message_codec.h"

#include <future>
#include <map>

namespace raftarium::test {

class FakeMember::Impl final : public rpc::StreamReader::Owner, public rpc::StreamWriter::Owner {
public:
    static constexpr base::Nanoseconds kTimeout = 60 * base::kSecond;

    Impl(raft::NodeId memberId, const tls::Settings& tls)
        : id(memberId), dialer(tls.given() ? *tls::ClientContext::create(tls, {}) : nullptr) {}

    void addRoutes() {
        for (const rpc::StreamKind kind : {rpc::StreamKind::messages, rpc::StreamKind::appends}) {
            routes.addTakeover("GET", rpc::streamPath(kind), [this, kind](const rpc::HttpRequest& request, auto& host) {
                return openStream(kind, rpc::messageKeyOf(request).sender, host);
            });
        }
        routes.add("/raft", {"POST"}, [this](const rpc::HttpExchangePtr& exchange) {
            if (rpc::messageKeyOf(exchange->request()).sender == kRemovedMember)
                return exchange->respond(rpc::HttpResponse::error(403, "removed"));
            received(*wire::decodeMessage(exchange->request().body), 0);
            exchange->respond({204, {}, {}});
        });
        routes.add("/raft/snapshot", {"POST"}, [this](const rpc::HttpExchangePtr& exchange) {
            snapshots.push_back(exchange->request().body);
            exchange->respond({204, {}, {}});
        });
        routes.add("/members/", {}, [this](const rpc::HttpExchangePtr& exchange) {
            const rpc::HttpRequest& request = exchange->request();
            exchange->respond(rpc::HttpResponse::text(
                200, std::to_string(++memberRequests) + " " + request.method + " " + request.target + request.body));
        });
    }
    rpc::HttpTakeover openStream(rpc::StreamKind kind, raft::NodeId peer, rpc::ProtocolHost& host) {
        if (peer == kRemovedMember) return rpc::HttpResponse{410, {{"x-server-version", "3.5.0"}}, "removed\n"};
        auto writer = std::make_unique<rpc::StreamWriter>(host, *this, figures, kind, false, "HTTP/1.1 200 OK\r\n\r\n");
        writers[{peer, kind}] = writer.get();
        return {std::move(writer)};
    }
    void send(raft::Message message) {
        const auto kind = message.type == raft::MessageType::app ? rpc::StreamKind::appends : rpc::StreamKind::messages;
        if (const auto writer = writers.find({message.to, kind}); writer != writers.end())
            writer->second->add({std::move(message)});
    }
    rpc::HttpHeaders headers() const {
        return {{"Host", "peer"},
                {"X-Server-From", base::hexId(id)},
                {"X-Server-Version", "3.5.0"},
                {"X-Etcd-Cluster-ID", base::hexId(clusterId)}};
    }

    void readerOpened(rpc::StreamReader&, const rpc::PeerSelf&) override { ++openReaders; }
    bool received(raft::Message&& message, std::uint64_t) override {
        if (replies && message.type == raft::MessageType::heartbeat) {
            raft::Message reply = message;
            reply.type = raft::MessageType::heartbeatResp;
            std::swap(reply.from, reply.to);
            send(std::move(reply));
        }
        messages.push_back(std::move(message));
        return true;
    }
    void receivedBytes(std::size_t bytes) override { streamBytes += bytes; }
    void messageUnreadable() override {}
    void readerEnded(rpc::StreamReader& reader, int, const std::string&) override {
        if (reader.head().status == 200) --openReaders;
    }
    void writerEnded(rpc::StreamWriter& writer, std::size_t) override {
        std::erase_if(writers, [&writer](const auto& entry) { return entry.second == &writer; });
    }

    template <typename T>
    T copyOf(const T& field) {
        T copy{};
        edge.runAndWait([&] { copy = field; });
        return copy;
    }

    const raft::NodeId id;
    std::uint64_t clusterId = 0;
    rpc::EdgeThread edge{"fake"};
    rpc::Dialer dialer;
    rpc::ClientConnections connections{edge, dialer};
    rpc::HttpRoutes routes;
    rpc::HttpPolicy policy;
    rpc::EdgeServer server{edge, nullptr, nullptr, {}, {.maxBodyBytes = 64 << 20}, [](const std::string&) {}};
    node::PeerFigures figures;
    std::map<std::pair<raft::NodeId, rpc::StreamKind>, rpc::StreamWriter*> writers;
    std::vector<raft::Message> messages;
    std::vector<std::string> snapshots;
    std::size_t streamBytes = 0;
    int openReaders = 0;
    int memberRequests = 0;
    bool replies = false;
};

FakeMember::FakeMember(raft::NodeId id, const std::string& listenUrl, const tls::Settings& tls)
    : m_impl(std::make_unique<Impl>(id, tls)) {
    m_impl->addRoutes();
    rpc::EdgePort port;
    port.address = *base::Url::parse(listenUrl);
    port.plain = !tls.given();
    if (tls.given()) port.tls = *tls::ServerContext::create(tls, {}, false);
    port.grpc = false;
    port.routes = &m_impl->routes;
    port.policy = &m_impl->policy;
    RAFTARIUM_CHECK(m_impl->server.open(port, {}).ok());
    m_impl->edge.start();
    m_impl->dialer.start();
    m_impl->server.begin();
}

FakeMember::~FakeMember() {
    m_impl->server.end(Impl::kTimeout);
    m_impl->edge.runAndWait([this] { m_impl->connections.end(); });
    m_impl->dialer.stop();
    m_impl->edge.stop();
}

void FakeMember::setClusterId(std::uint64_t clusterId) { m_impl->clusterId = clusterId; }

void FakeMember::follow(raft::NodeId peer, const std::string& url) {
    Impl& self = *m_impl;
    for (const rpc::StreamKind kind : {rpc::StreamKind::messages, rpc::StreamKind::appends}) {
        const auto makeReader = [&self, kind, peer](rpc::ProtocolHost& host) {
            return std::make_unique<rpc::StreamReader>(
                host, self, kind, peer, self.id,
                rpc::httpRequest("GET", rpc::streamPath(kind) + base::hexId(self.id), self.headers()), false);
        };
        self.edge.runAndWait([&] { self.connections.open(url, Impl::kTimeout, makeReader, [](const auto&) {}); });
    }
}

void FakeMember::send(const std::vector<raft::Message>& messages) {
    m_impl->edge.runAndWait([&] {
        for (const raft::Message& message : messages) m_impl->send(message);
    });
}

void FakeMember::replyToHeartbeats() {
    m_impl->edge.runAndWait([this] { m_impl->replies = true; });
}

FakeMember::Response FakeMember::request(const std::string& url, const std::string& method, const std::string& path,
                                         const std::string& body) {
    std::promise<Response> response;
    std::unique_ptr<rpc::HttpClient> client;
    m_impl->edge.runAndWait([&] {
        client = std::make_unique<rpc::HttpClient>(m_impl->connections);
        client->setUrl(url);
        client->ask(rpc::httpRequest(method, path, m_impl->headers(), body), Impl::kTimeout,
                    [&response](const base::Result<rpc::HttpAnswer>& answer) {
                        if (!answer) return response.set_value({});
                        response.set_value(
                            {answer->head.status, answer->body, std::string(answer->head.header("x-server-version"))});
                    });
    });
    Response result = response.get_future().get();
    m_impl->edge.runAndWait([&client] { client.reset(); });
    return result;
}

FakeMember::Response FakeMember::post(const std::string& url, const raft::Message& message) {
    std::string body;
    wire::encodeMessage(message, body);
    return request(url, "POST", "/raft", body);
}

std::vector<raft::Message> FakeMember::received() const { return m_impl->copyOf(m_impl->messages); }
std::vector<std::string> FakeMember::snapshots() const { return m_impl->copyOf(m_impl->snapshots); }
std::size_t FakeMember::streamBytesReceived() const { return m_impl->copyOf(m_impl->streamBytes); }
int FakeMember::openReaders() const { return m_impl->copyOf(m_impl->openReaders); }

}  // namespace raftarium::test
