// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer_routes.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/rpc/http/http_endpoints.h"
#include "cluster/server/rpc/peers/leader_requests.h"
#include "cluster/server/rpc/peers/peer_headers.h"
#include "cluster/server/rpc/peers/snapshot_intake.h"
#include "cluster/server/rpc/peers/store_hash_response.h"
#include "cluster/server/wire/message_codec.h"

#include <nlohmann/json.hpp>

#include <ctime>
#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

// As Go prints a time: 2026-12-18T19:00:00Z.
std::string timeNow() {
    const std::time_t now = std::time(nullptr);
    std::tm parts = {};
    gmtime_r(&now, &parts);
    char text[64];
    return {text, std::strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts)};
}

}  // namespace

void PeerRoutes::addTo(HttpRoutes& routes) {
    // The longer path answers for the shorter one's last part, which is the id of the member that asks.
    for (const StreamKind kind : {StreamKind::messages, StreamKind::appends}) {
        routes.addTakeover("GET", streamPath(kind), [this, kind](const HttpRequest& request, ProtocolHost& host) {
            return m_transport.openStream(request, kind, host);
        });
    }
    routes.add("/raft", {"POST"}, [this](const HttpExchangePtr& exchange) { message(exchange); });
    addSnapshotRoute(routes, m_context.node(), m_transport, m_work);
    addQuestions(routes);
    addLeaderRoutes(routes, m_leaderCalls);
    // Every other call is for members of the same instance, too.
    routes.setGate([this](HttpExchange& exchange) -> std::optional<HttpResponse> {
        exchange.addHeader(std::string(kClusterIdHeader), base::hexId(m_context.node().status().clusterId));
        const std::string why = m_transport.access().refusal(exchange.request().header("x-instance"));
        return why.empty() ? std::nullopt : std::optional(HttpResponse::error(412, why));
    });
}

void PeerRoutes::message(const HttpExchangePtr& exchange) {
    const HttpRequest& request = exchange->request();
    node::Node& node = m_context.node();
    if (auto refusal = refusalOf(request, node.status(), m_transport.access())) return exchange->respond(*refusal);
    base::Result<raft::Message> message = wire::decodeMessage(request.body);
    const PeerSelf sender = peerSelfOf(request.header("x-server-from"), request.header(kIncarnationHeader), {});
    if (!message) {
        if (node.isMember(sender.id)) node.figures().peers.of(sender.id).receiveFailures.add();
        return exchange->respond(HttpResponse::error(400, "error unmarshalling raft message"));
    }
    if (node.wasRemoved(message->from) || node.wasRemoved(sender.id))
        return exchange->respond(HttpResponse::error(403, "cannot process message from removed member"));
    m_transport.meet(request, sender.id);
    node.figures().peers.of(sender.id).bytesReceived.add(request.body.size());
    // This request has bypassed the sender's proxy, if there is one, which still has to apply its faults.
    const node::MessageId id = messageKeyOf(request);
    const bool submitted = m_transport.notes().submit(*message, id, [&node, kept = *message](const Verdict& verdict) {
        for (std::uint32_t i = 0; i < verdict.copies; ++i) node.receive(raft::Message(kept), verdict.key);
    });
    if (!submitted) node.receive(std::move(*message), id.incarnation != 0 ? id : m_transport.nextUncounted(sender.id));
    exchange->respond({204, {}, {}});
}

void PeerRoutes::addQuestions(HttpRoutes& routes) {
    routes.add("/raft/probing", {}, [](const HttpExchangePtr& exchange) {
        exchange->respond(HttpResponse::json(200, R"({"OK":true,"Now":")" + timeNow() + "\"}\n"));
    });
    routes.add("/members", {"GET"}, [this](const HttpExchangePtr& exchange) {
        std::vector<node::Member> members;
        for (const auto& [id, member] : m_context.node().membership().members) members.push_back(member);
        exchange->respond(HttpResponse::json(200, node::membersToJson(members) + '\n'));
    });
    routes.add("/version", {"GET"}, [this](const HttpExchangePtr& exchange) {
        exchange->respond(HttpResponse::json(200, versionJson(m_context.node(), m_context.node().status().peerLevel)));
    });
    routes.add("/downgrade/enabled", {"GET"},
               [](const HttpExchangePtr& exchange) { exchange->respond(HttpResponse::text(200, "false")); });
    routes.add(kStoreHashPath, {"GET"}, [this](const HttpExchangePtr& exchange) { hashKv(exchange); });
}

// The request is JSON in the body of a GET: {"revision":5}; none or 0 is the newest one.
void PeerRoutes::hashKv(const HttpExchangePtr& exchange) {
    const std::string_view cluster = exchange->request().header(kClusterIdHeader);
    if (!cluster.empty() && cluster != base::hexId(m_context.node().status().clusterId))
        return exchange->respond(HttpResponse::error(412, kClusterIdMismatch));
    const nlohmann::json request = base::parseLimitedJson<nlohmann::json>(exchange->request().body);
    const auto asked = request.is_object() ? request.find("revision") : request.end();
    const bool given = request.is_object() && asked != request.end();
    if (!request.is_object() || (given && !asked->is_number_integer()))
        return exchange->respond(HttpResponse::error(400, "error unmarshalling request"));
    const std::int64_t revision = given ? asked->get<std::int64_t>() : 0;
    m_work.run(
        [this, exchange, revision] {
            const auto result = mvcc::StoreScanner::of(m_context.node()).hashKv(revision);
            if (!result) return exchange->respond(HttpResponse::error(400, result.error().text));
            const node::NodeStatus self = m_context.node().status();
            const nlohmann::ordered_json answer = {{"header",
                                                    {{"cluster_id", self.clusterId},
                                                     {"member_id", self.nodeId},
                                                     {"revision", result->revision},
                                                     {"raft_term", self.term}}},
                                                   {"hash", result->hash},
                                                   {"compact_revision", result->compactRevision}};
            exchange->respond(HttpResponse::json(200, answer.dump()));
        },
        [exchange] { exchange->respond(HttpResponse::error(503, "this member is shutting down")); });
}

}  // namespace raftarium::rpc
