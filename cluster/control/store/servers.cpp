// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/servers.h"

#include "cluster/control/client/users_client.h"

#include <algorithm>

namespace raftarium::control {
namespace {

constexpr std::int64_t kStatusWithinMs = 2000;

}  // namespace

std::uint64_t leaderSeenBy(const NodeSpec& node, const client::Credentials& credentials, const NodeAccess& access) {
    client::ClientOptions options;
    options.endpoints = {node.clientUrl()};
    options.credentials = credentials;
    const auto known = access.leader(options);
    if (known) return *known;
    if (!client::wantsUser(known.error())) return 0;
    const auto told = statusOf(node, credentials, kStatusWithinMs);
    return told ? told->leader : 0;
}

std::vector<NodeSpec> runningNodes(const ClusterStatus& status, const std::string& without, const NodeAccess& access) {
    std::vector<NodeSpec> running;
    for (const NodeStatus& node : status.nodes) {
        const bool counts = node.spec.name != without && !node.spec.clientUrl().empty();
        if (counts && node.process == observe::ProcessState::running) running.push_back(node.spec);
    }
    const client::Credentials credentials = status.spec.credentials();
    std::uint64_t leader = 0;
    for (std::size_t i = 0; i < running.size() && leader == 0; ++i)
        leader = leaderSeenBy(running[i], credentials, access);
    std::stable_partition(running.begin(), running.end(), [&](const NodeSpec& node) { return node.id == leader; });
    return running;
}

base::Result<client::ClientOptions> storeServers(const ClusterStatus& status, const NodeAccess& access) {
    client::ClientOptions options;
    options.credentials = status.spec.credentials();
    options.requestTimeoutMs = kWriteWithinMs;
    options.clock = status.clock;
    for (const NodeSpec& node : runningNodes(status, {}, access)) options.endpoints.push_back(node.clientUrl());
    if (!options.endpoints.empty()) return options;
    return noneToAsk();
}

base::Error noneToAsk() {
    return base::sayError(base::Errc::unavailable,
                          {RAFTARIUM_TEXT("Control", "no node is running: start one first"), {}});
}

}  // namespace raftarium::control
