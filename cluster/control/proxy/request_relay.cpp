// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/request_relay.h"

#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/wire/message_codec.h"

#include <utility>

namespace raftarium::proxy {
namespace {

constexpr std::size_t kMaxPipelineRequests = 4096;
constexpr std::size_t kMaxPipelineBytes = 2 * kMaxRequestBytes;
constexpr std::size_t kMaxOtherRequests = 256;
constexpr base::Nanoseconds kPipelineTimeout = 5 * base::kSecond;
constexpr base::Nanoseconds kOtherRequestTimeout = 60 * base::kSecond;  // hashing a large store is slow

std::string requestForMember(const rpc::HttpRequest& request) {
    // The client cannot read a response without its body, and our server omits the body for HEAD anyway.
    const std::string_view method = request.method == "HEAD" ? std::string_view("GET") : request.method;
    return rpc::httpRequest(method, request.target, endToEndHeaders(request.headers), request.body);
}

rpc::HttpResponse responseForPeer(base::Result<rpc::HttpAnswer> answer) {
    if (!answer) return rpc::HttpResponse::error(502, "the proxy cannot reach its member: " + answer.error().text);
    return {answer->head.status, endToEndHeaders(answer->head.headers), std::move(answer->body)};
}

rpc::HttpResponse overloadedResponse() {
    return rpc::HttpResponse::error(503, "too many requests are waiting for this member");
}

}  // namespace

struct RequestRelay::Post {
    rpc::HttpExchangePtr exchange;  // null once the response has been arranged
    std::string request;
    raft::Message message;
};

RequestRelay::RequestRelay(const RelayContext& context) : m_context(context), m_pipeline(context.connections) {
    m_pipeline.setUrl(context.options.targetUrl);
}

void RequestRelay::addRoutes(rpc::HttpRoutes& routes) {
    routes.add("/raft", {"POST"}, [this](const rpc::HttpExchangePtr& exchange) { relayMessage(exchange); });
    routes.add("/", {}, [this](const rpc::HttpExchangePtr& exchange) { relayOther(exchange); });
}

void RequestRelay::relayMessage(const rpc::HttpExchangePtr& exchange) {
    const rpc::HttpRequest& request = exchange->request();
    auto message = wire::decodeMessage(request.body);
    if (!message) return exchange->respond(rpc::HttpResponse::error(400, "error unmarshalling raft message"));
    const auto key = incomingKey(request, *message, m_context.options.node.id);
    if (!key) return exchange->respond(misaddressedResponse());
    const auto post = std::make_shared<Post>(Post{exchange, requestForMember(request), std::move(*message)});
    m_context.router.admit(post->message, *key, [this, post](const rpc::Verdict& verdict) {
        for (std::uint32_t i = 0; i < verdict.copies; ++i) deliver(*post, verdict.key);
        // etcd has only four requests open at a time, so a held message must not keep the later ones from being sent.
        if (post->exchange) std::exchange(post->exchange, nullptr)->respond({204, {}, {}});
    });
}

void RequestRelay::deliver(Post& post, const telemetry::MessageKey& key) {
    const rpc::HttpExchangePtr exchange = std::exchange(post.exchange, nullptr);
    const Arrivals::Ticket arrival = m_context.router.arrivals().expect(post.message, describe(post.message, key));
    // A message that does not reach the member is lost silently. An error could arrive after the sender's streams have
    // connected, and etcd would then consider the member inactive, and reject membership changes, until they reconnect.
    const auto finish = [this, exchange, arrival](base::Result<rpc::HttpAnswer> answer) {
        m_context.router.arrivals().settle(arrival, answer && answer->head.status == 204);
        if (exchange) exchange->respond(answer ? responseForPeer(std::move(answer)) : rpc::HttpResponse{204, {}, {}});
    };
    const std::size_t bytes = post.request.size();
    if (m_pipeline.open() >= kMaxPipelineRequests || m_pipelineBytes + bytes > kMaxPipelineBytes)
        return finish(base::Error{base::Errc::unavailable, "too many messages are waiting for the member"});
    m_pipelineBytes += bytes;
    m_pipeline.ask(post.request, kPipelineTimeout, [this, finish, bytes](base::Result<rpc::HttpAnswer> answer) {
        m_pipelineBytes -= bytes;
        finish(std::move(answer));
    });
}

void RequestRelay::relayOther(const rpc::HttpExchangePtr& exchange) {
    const telemetry::NodeId self = m_context.options.node.id;
    const telemetry::NodeId sender = rpc::messageKeyOf(exchange->request()).sender;
    const auto linkCut = [] { return rpc::HttpResponse::error(503, "the link to this member is cut"); };
    if (m_context.router.gate().isCut(sender, self)) return exchange->respond(linkCut());
    rpc::HttpClient* const client = idleClient();
    if (client == nullptr) return exchange->respond(overloadedResponse());
    const auto pending = std::make_shared<bool>(true);
    client->ask(requestForMember(exchange->request()), kOtherRequestTimeout,
                [this, exchange, pending, self, sender, linkCut](base::Result<rpc::HttpAnswer> answer) {
                    *pending = false;
                    // With a one-way cut, the request takes effect but its response is lost.
                    const bool lost = m_context.router.gate().isCut(self, sender);
                    exchange->respond(lost ? linkCut() : responseForPeer(std::move(answer)));
                });
    exchange->whenLeft([client, pending] {
        if (std::exchange(*pending, false) && client->open() > 0) client->close("the peer closed the connection");
    });
}

rpc::HttpClient* RequestRelay::idleClient() {
    for (const auto& client : m_clients)
        if (client->open() == 0) return client.get();
    if (m_clients.size() >= kMaxOtherRequests) return nullptr;
    m_clients.push_back(std::make_unique<rpc::HttpClient>(m_context.connections));
    m_clients.back()->setUrl(m_context.options.targetUrl);
    return m_clients.back().get();
}

}  // namespace raftarium::proxy
