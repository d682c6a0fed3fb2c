// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/client_group.h"

#include "cluster/common/base/url.h"

#include <algorithm>
#include <thread>
#include <vector>

namespace raftarium::client {
namespace {

constexpr std::chrono::milliseconds kStopCheckInterval{50};

std::string groupAddressOf(const std::string& url) {
    const auto parsed = base::Url::parseEndpoint(url);
    return parsed ? parsed->address() : url;
}

}  // namespace

ClientGroup::ClientGroup(const Servers& servers)
    : m_requestsPerSecond(std::max(servers.credentials.maxRequestsPerSecond, 1)) {
    for (const std::string& url : servers.endpoints) addEndpoint(url);
}

std::shared_ptr<ClientGroup> ClientGroup::create(const Servers& servers) { return open(servers, false); }

std::shared_ptr<ClientGroup> ClientGroup::of(const Servers& servers) {
    return servers.credentials.maxRequestsPerSecond > 0 ? open(servers, true) : nullptr;
}

std::shared_ptr<ClientGroup> ClientGroup::open(const Servers& servers, bool reuse) {
    static std::mutex mutex;
    static std::vector<std::weak_ptr<ClientGroup>> groups;  // oldest first
    const std::lock_guard lock(mutex);
    std::erase_if(groups, [](const auto& group) { return group.expired(); });
    for (auto it = groups.rbegin(); reuse && it != groups.rend(); ++it) {
        auto group = it->lock();
        const auto isInGroup = [&](const std::string& url) { return group->hasEndpoint(url); };
        if (group && std::ranges::any_of(servers.endpoints, isInGroup)) return group;
    }
    std::shared_ptr<ClientGroup> group(new ClientGroup(servers));
    groups.push_back(group);
    return group;
}

void ClientGroup::addEndpoint(const std::string& url) {
    const std::lock_guard lock(m_mutex);
    m_addresses.insert(groupAddressOf(url));
}

bool ClientGroup::hasEndpoint(const std::string& url) const {
    const std::lock_guard lock(m_mutex);
    return m_addresses.contains(groupAddressOf(url));
}

void ClientGroup::awaitTurn(const std::stop_token& stop) {
    using Time = std::chrono::steady_clock::time_point;
    const auto now = [] { return std::chrono::steady_clock::now(); };
    Time turn;
    {
        const std::lock_guard lock(m_mutex);
        turn = std::max(now(), m_nextTurn);
        m_nextTurn = turn + std::chrono::nanoseconds(std::chrono::seconds(1)) / m_requestsPerSecond;
    }
    while (now() < turn && !stop.stop_requested())
        std::this_thread::sleep_until(std::min<Time>(turn, now() + kStopCheckInterval));
}

std::shared_ptr<AuthToken> ClientGroup::shareToken(const Credentials& credentials, std::shared_ptr<AuthToken> fresh) {
    const std::lock_guard lock(m_mutex);
    return m_tokens.try_emplace({credentials.user, credentials.password}, std::move(fresh)).first->second;
}

}  // namespace raftarium::client
