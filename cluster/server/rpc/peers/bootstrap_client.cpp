// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/bootstrap_client.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/url.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/peers/peer_headers.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <future>
#include <thread>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::chrono::milliseconds kMembersRetryDelay{50};

}  // namespace

BootstrapClient::BootstrapClient(const node::Config& config, std::shared_ptr<tls::ClientContext> tls)
    : m_access(config), m_dialer(std::move(tls)), m_connections(m_edge, m_dialer) {
    m_edge.start();
    m_dialer.start();
}

BootstrapClient::~BootstrapClient() {
    m_edge.runAndWait([this] { m_connections.end(); });
    m_dialer.stop();
    m_edge.stop();
}

base::Result<node::Membership> BootstrapClient::members(const std::string& url, bool wait, base::Nanoseconds within) {
    const base::Nanoseconds giveUp = monotonicNow() + within;
    while (true) {
        auto answer = membersNow(url, std::max<base::Nanoseconds>(giveUp - monotonicNow(), base::kMillisecond));
        if (answer || !wait || answer.error().code != base::Errc::unavailable || monotonicNow() >= giveUp)
            return answer;
        std::this_thread::sleep_for(kMembersRetryDelay);
    }
}

base::Result<node::Membership> BootstrapClient::membersNow(const std::string& url, base::Nanoseconds within) {
    const auto answer = get(url, "/members", within);
    if (!answer) return answer.error();
    if (answer->head.status != 200)
        return base::Error{base::Errc::aborted, "rejected with status " + std::to_string(answer->head.status) + ": " +
                                                    answer->body.substr(0, answer->body.find('\n'))};
    const auto members = node::membersFromJson(answer->body);
    if (!members) return members.error();
    node::Membership out;
    out.clusterId = base::parseHexId(answer->head.header(kClusterIdHeader)).value_or(0);
    for (const node::Member& member : *members) out.members[member.id] = member;
    if (const auto version = get(url, "/version", within); version && version->head.status == 200) {
        const auto json = base::parseLimitedJson<nlohmann::json>(version->body);
        const std::string cluster = json.contains("etcdcluster") && json["etcdcluster"].is_string()
                                        ? json["etcdcluster"].get<std::string>()
                                        : std::string();
        if (cluster != "not_decided") out.clusterVersion = cluster;
    }
    return out;
}

base::Result<HttpAnswer> BootstrapClient::get(const std::string& url, const char* path, base::Nanoseconds within,
                                              const HttpHeaders& more, const std::string& body) {
    const std::string& address = m_access.addressOf(url);
    const auto parsed = base::Url::parse(address);
    if (!parsed) return parsed.error();
    HttpHeaders headers = {{"Host", parsed->isUnix() ? "localhost" : parsed->address()}};
    if (!m_access.instance().empty()) headers.emplace_back("X-Instance", m_access.instance());
    headers.insert(headers.end(), more.begin(), more.end());
    std::promise<base::Result<HttpAnswer>> promise;
    std::unique_ptr<HttpClient> client;
    m_edge.post([&] {
        client = std::make_unique<HttpClient>(m_connections);
        client->setUrl(address);
        client->ask(httpRequest("GET", path, headers, body), within,
                    [&promise](base::Result<HttpAnswer> answer) { promise.set_value(std::move(answer)); });
    });
    auto answer = promise.get_future().get();
    m_edge.runAndWait([&client] { client.reset(); });
    return answer;
}

}  // namespace raftarium::rpc
