// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/stream_relay.h"

#include "cluster/common/base/coding.h"
#include "cluster/server/rpc/edge/http_client.h"
#include "cluster/server/rpc/peers/stream_reader.h"
#include "cluster/server/rpc/peers/stream_writer.h"

#include <utility>

namespace raftarium::proxy {
namespace {

// This is the protocol of the peer's connection. It owns the writer, while the reader belongs to the connection to the
// member.
class StreamRelay final : public rpc::Protocol, rpc::StreamReader::Owner, rpc::StreamWriter::Owner {
public:
    StreamRelay(rpc::ProtocolHost& host, const RelayContext& context, rpc::StreamKind kind, telemetry::NodeId peer,
                const rpc::HttpRequest& request)
        : m_host(host),
          m_context(context),
          m_kind(kind),
          m_peer(peer),
          m_counters(rpc::messageKeyOf(request).incarnation != 0),
          m_self(std::make_shared<StreamRelay*>(this)) {
        dial(rpc::httpRequest("GET", request.target, endToEndHeaders(request.headers)));
    }
    ~StreamRelay() override {
        *m_self = nullptr;
        if (m_reader != nullptr) m_reader->abandon();
        if (m_writer) m_context.router.detach(m_peer, *m_writer);
        m_writer.reset();
    }

    void receive(std::string_view) override {}
    void inputEnded() override { close(); }
    bool wantsInput() const override { return !closing(); }
    void produce(std::string& out, std::size_t atMost) override {
        out += std::exchange(m_refusal, {});
        if (m_writer) m_writer->produce(out, atMost);
    }
    bool closing() const override { return m_closing || (m_writer && m_writer->closing()); }
    bool idle() const override { return false; }
    void drain() override { close(); }

private:
    void dial(std::string request) {
        m_context.connections.open(
            m_context.options.targetUrl, kDialTimeout,
            [self = m_self, request = std::move(request)](rpc::ProtocolHost& host) -> std::unique_ptr<rpc::Protocol> {
                if (*self == nullptr) return std::make_unique<rpc::ClosedProtocol>();
                return (*self)->makeReader(host, request);
            },
            // The peer sees a closed connection and retries, as it would without the proxy.
            [self = m_self](const std::string&) {
                if (*self != nullptr) (*self)->close();
            });
    }
    std::unique_ptr<rpc::Protocol> makeReader(rpc::ProtocolHost& host, const std::string& request) {
        rpc::StreamReader::Owner& owner = *this;
        auto reader = std::make_unique<rpc::StreamReader>(host, owner, m_kind, m_context.options.node.id, m_peer,
                                                          request, m_counters);
        m_reader = reader.get();
        return reader;
    }
    void close() {
        m_closing = true;
        if (m_writer) m_writer->drain();
        m_host.changed();
    }

    void readerOpened(rpc::StreamReader& reader, const rpc::PeerSelf&) override {
        if (m_closing || m_writer) return close();
        m_incarnation = reader.messageIncarnation();
        rpc::HttpHeaders headers = endToEndHeaders(reader.head().headers);
        headers.emplace_back("connection", "close");
        if (m_counters && m_incarnation == 0)
            headers.emplace_back(rpc::kMessageIncarnationHeader, std::to_string(m_context.options.node.incarnation));
        rpc::StreamWriter::Owner& owner = *this;
        m_writer = std::make_unique<rpc::StreamWriter>(m_host, owner, m_figures, m_kind, m_counters,
                                                       httpHead("HTTP/1.1 200 OK", headers));
        m_context.router.attach(m_peer, *m_writer);
        m_host.changed();
    }
    bool received(raft::Message&& message, std::uint64_t counter) override {
        if (message.to != m_peer) return false;
        m_context.router.sent(std::move(message), {m_context.options.node.id, m_incarnation, counter});
        return true;
    }
    void receivedBytes(std::size_t) override { m_context.router.readNotes(); }
    void messageUnreadable() override {}
    void readerEnded(rpc::StreamReader& reader, int status, const std::string& why) override {
        m_reader = nullptr;
        // A refusal matters to the peer. For example, 410 tells it that it was removed from the cluster.
        if (status != 0 && !m_writer) m_refusal = finalResponse({status, reader.head().headers, why + '\n'});
        close();
    }
    void writerEnded(rpc::StreamWriter&, std::size_t) override {}

    rpc::ProtocolHost& m_host;
    const RelayContext& m_context;
    const rpc::StreamKind m_kind;
    const telemetry::NodeId m_peer;
    const bool m_counters;            // the peer is one of our nodes, so it reads message counters
    std::uint64_t m_incarnation = 0;  // not 0 if the member sends counters of its own
    node::PeerFigures m_figures;
    rpc::StreamReader* m_reader = nullptr;
    std::unique_ptr<rpc::StreamWriter> m_writer;  // null until the member has accepted the stream
    std::string m_refusal;
    bool m_closing = false;
    const std::shared_ptr<StreamRelay*> m_self;  // points to null after destruction
};

}  // namespace

void addStreamRoutes(rpc::HttpRoutes& routes, const RelayContext& context) {
    for (const rpc::StreamKind kind : {rpc::StreamKind::messages, rpc::StreamKind::appends}) {
        const auto open = [&context, kind](const rpc::HttpRequest& request,
                                           rpc::ProtocolHost& host) -> rpc::HttpTakeover {
            const std::string_view path = request.path();
            const auto peer = base::parseHexId(path.substr(path.rfind('/') + 1));
            if (!peer) return rpc::HttpResponse::error(404, "invalid from");
            return rpc::HttpTakeover(std::make_unique<StreamRelay>(host, context, kind, *peer, request));
        };
        routes.addTakeover("GET", rpc::streamPath(kind), open);
    }
}

}  // namespace raftarium::proxy
