// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/member_monitor.h"

#include "cluster/control/client/backoff.h"
#include "cluster/control/connect/connect_types.h"

#include <algorithm>
#include <utility>

namespace raftarium::control {
namespace {

// This interval applies to the member list, to the token, and to URLs that add no information.
constexpr std::chrono::milliseconds kSlowPollInterval{2000};
constexpr std::chrono::milliseconds kMaxListRetry{30'000};
constexpr int kGracePolls = 40;

}  // namespace

MemberMonitor::Subscription::Subscription(std::shared_ptr<MemberMonitor> monitor, Listener listener)
    : m_monitor(std::move(monitor)) {
    const std::lock_guard lock(m_monitor->m_mutex);
    m_listener = m_monitor->m_listeners.insert(m_monitor->m_listeners.end(), std::move(listener));
    (*m_listener)(m_monitor->m_table.members());
}

MemberMonitor::Subscription::~Subscription() {
    const std::lock_guard lock(m_monitor->m_mutex);
    m_monitor->m_listeners.erase(m_listener);
}

MemberMonitor::MemberMonitor(ClusterSpec spec, MemberTable table, std::shared_ptr<client::ClientGroup> group,
                             std::chrono::milliseconds interval)
    : m_spec(std::move(spec)), m_group(std::move(group)), m_interval(interval), m_table(std::move(table)) {
    const std::lock_guard lock(m_mutex);
    publish();
}

MemberMonitor::~MemberMonitor() {
    {
        const std::lock_guard lock(m_mutex);
        m_closing = true;
    }
    for (const auto& [url, poller] : m_pollers) poller->stop();
    m_pollers.clear();
    m_stopping.clear();
}

std::shared_ptr<MemberMonitor> MemberMonitor::ofJoined(const ClusterSpec& spec, std::chrono::milliseconds interval) {
    client::Servers servers{{}, spec.credentials()};
    servers.credentials.maxRequestsPerSecond = kDefaultRequestsPerSecond;
    if (auto url = canonicalUrl(spec.joined->url, servers.credentials)) servers.endpoints.push_back(std::move(*url));
    std::vector<client::MemberInfo> members;
    for (const NodeSpec& node : spec.nodes)
        members.push_back({node.id, node.name, node.peerUrls, node.clientUrls, !node.isForeign()});
    auto group = client::ClientGroup::create(servers);
    group->expectCluster(spec.joined->clusterId);
    return std::make_shared<MemberMonitor>(spec, MemberTable(servers.endpoints, members), std::move(group), interval);
}

client::Credentials MemberMonitor::credentials() const {
    client::Credentials credentials = m_spec.credentials();
    credentials.readOnly = true;
    return credentials;
}

std::chrono::milliseconds MemberMonitor::pollInterval() const {
    const std::chrono::milliseconds halfOfLimit(2000 * std::ssize(m_table.members()) / m_group->requestsPerSecond());
    return std::max(m_interval, halfOfLimit);
}

UrlPoller::NextSteps MemberMonitor::onResponse(const std::string& url, const client::MemberSample& sample,
                                               UrlPoller::Time sentAt) {
    const std::lock_guard lock(m_mutex);
    const auto now = std::chrono::steady_clock::now();
    const std::chrono::milliseconds fast = pollInterval(), slow = std::max(kSlowPollInterval, 2 * fast);
    m_group->addEndpoint(url);
    m_table.setGrace(kGracePolls * fast);
    m_table.recordResponse(url, sample, sentAt, now);
    publish();
    const bool learner = sample.status && sample.status->learner;  // a learner rejects MemberList
    const bool listMembers = !learner && now >= m_nextListAt && m_table.isUpToDate(sample.header.memberId);
    if (listMembers) m_nextListAt = now + slow;
    return {m_table.isRedundant(url) || !sample.status ? slow : fast, slow, listMembers};
}

void MemberMonitor::onFailure(const std::string& url, const base::Error& error) {
    const std::lock_guard lock(m_mutex);
    m_table.recordFailure(url, error, std::chrono::steady_clock::now());
    publish();
}

void MemberMonitor::onMembers(const UrlPoller::MemberList& list) {
    const std::lock_guard lock(m_mutex);
    const auto now = std::chrono::steady_clock::now();
    if (!list) {
        m_nextListAt = now + client::backoffDelay(++m_listFailures, kSlowPollInterval, kMaxListRetry);
        return;
    }
    m_listFailures = 0;
    m_table.recordMembers(list->first.memberId, list->second, now);
    publish();
}

void MemberMonitor::publish() {
    if (m_closing) return;
    std::erase_if(m_stopping, [](const auto& poller) { return poller->hasFinished(); });
    const std::set<std::string> urls = m_table.urlsToPoll();
    for (auto& [url, poller] : m_pollers) {
        if (urls.contains(url)) continue;
        poller->stop();
        m_stopping.push_back(std::move(poller));
    }
    std::erase_if(m_pollers, [](const auto& entry) { return entry.second == nullptr; });
    for (const std::string& url : urls) {
        if (m_pollers.contains(url)) continue;
        m_pollers[url] =
            std::make_unique<UrlPoller>(url, UrlPoller::Host{m_group, [this] { return credentials(); },
                                                             std::bind_front(&MemberMonitor::onResponse, this),
                                                             std::bind_front(&MemberMonitor::onFailure, this),
                                                             std::bind_front(&MemberMonitor::onMembers, this)});
    }
    for (const Listener& listener : m_listeners) listener(m_table.members());
}

}  // namespace raftarium::control
