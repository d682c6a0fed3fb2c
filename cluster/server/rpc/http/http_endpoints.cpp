// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/http/http_endpoints.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"
#include "cluster/server/rpc/api/database_snapshot.h"
#include "cluster/server/rpc/http/process_figures.h"

#include <nlohmann/json.hpp>

#include <utility>

namespace raftarium::rpc {
namespace {

using Json = nlohmann::ordered_json;

const char* roleName(raft::Role role) {
    switch (role) {
        case raft::Role::leader:
            return "StateLeader";
        case raft::Role::candidate:
            return "StateCandidate";
        case raft::Role::preCandidate:
            return "StatePreCandidate";
        case raft::Role::follower:
            break;
    }
    return "StateFollower";
}

}  // namespace

void HttpEndpoints::addBoth(HttpRoutes& routes) {
    m_health.addTo(routes);
    // As in etcd, any method gets it.
    routes.add("/metrics", {}, [this](const HttpExchangePtr& exchange) {
        const auto render = [this, exchange] {
            HttpResponse response;
            response.headers.emplace_back("content-type", "text/plain; version=0.0.4; charset=utf-8");
            response.body = renderMetrics(m_metrics);
            exchange->respond(std::move(response));
        };
        m_work.run(
            render, [exchange] { exchange->respond(HttpResponse::error(503, "the server is shutting down")); },
            [exchange](const CallStatus& status) { exchange->respond(HttpResponse::error(500, status.text)); });
    });
}

void HttpEndpoints::addMetricsRoutes(HttpRoutes& routes) { addBoth(routes); }

void HttpEndpoints::addClientRoutes(HttpRoutes& routes) {
    addBoth(routes);
    routes.add("/version", {"GET"}, [this](const HttpExchangePtr& exchange) {
        exchange->respond(HttpResponse::json(200, versionJson(m_node, m_config.apiLevel)));
    });
    routes.add("/debug/vars", {"GET"}, [this](const HttpExchangePtr& exchange) {
        HttpResponse response = HttpResponse::json(200, debugVariables());
        response.headers = {{"content-type", "application/json; charset=utf-8"}};
        exchange->respond(std::move(response));
    });
}

std::string versionJson(const node::Node& node, const base::MinorVersion& level) {
    const std::string cluster = node.membership().clusterVersion;
    Json out;
    out["etcdserver"] = base::etcdRelease(level);
    out["etcdcluster"] = cluster.empty() ? "not_decided" : cluster;
    if (level >= base::kEtcdLevel) out["storage"] = kStorageVersion;
    return out.dump();
}

// Of Go's variables those that mean something here.
std::string HttpEndpoints::debugVariables() const {
    const node::NodeStatus status = m_node.status();
    Json out;
    out["cmdline"] = readCommandLine();
    out["file_descriptor_limit"] = openFilesMax();
    out["raft.status"] = {
        {"id", base::hexId(status.nodeId)},
        {"term", status.term},
        {"vote", base::hexId(status.votedFor)},
        {"commit", status.commit},
        {"lead", base::hexId(status.leader)},
        {"raftState", roleName(status.role)},
        {"applied", status.applied},
    };
    return out.dump(-1, ' ', false, Json::error_handler_t::replace) + '\n';
}

}  // namespace raftarium::rpc
