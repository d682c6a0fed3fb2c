// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/member_table.h"

#include "cluster/common/base/url.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kMaxPolledUrls = 32;  // each one has a thread

bool isLocalUrl(const base::Url& url) {
    return url.isUnix() || url.host == "localhost" || url.host.starts_with("127.") || url.host == "::1" ||
           url.host == "0.0.0.0" || url.host == "::";
}

std::uint64_t appliedIndexOf(const client::MemberSample& sample) {
    return sample.status ? sample.status->raftAppliedIndex : 0;
}

template <typename Members>
auto* findRemoteMember(Members& members, std::uint64_t id) {
    const auto it = std::ranges::find_if(members, [id](const RemoteMember& member) { return member.info.id == id; });
    return it == members.end() ? nullptr : &*it;
}

}  // namespace

base::Result<std::string> canonicalUrl(const std::string& url, const client::Credentials& credentials) {
    auto parsed = base::Url::parseEndpoint(url);
    if (!parsed) return parsed.error();
    if (url.find("://") == std::string::npos && !parsed->isUnix() && credentials.given()) parsed->scheme = "https";
    return parsed->text();
}

MemberTable::MemberTable(std::vector<std::string> givenUrls, const std::vector<client::MemberInfo>& members)
    : m_givenUrls(std::move(givenUrls)) {
    for (const client::MemberInfo& member : members) m_members.push_back({member});
    update({});
}

std::set<std::string> MemberTable::urlsToPoll() const {
    std::set<std::string> urls;
    for (const auto& [url, route] : m_routes) urls.insert(url);
    return urls;
}

bool MemberTable::isGiven(const std::string& url) const { return std::ranges::count(m_givenUrls, url) > 0; }

bool MemberTable::isRedundant(const std::string& url) const {
    const auto route = m_routes.find(url);
    if (route == m_routes.end()) return true;
    // A shared URL is needed for as long as it is the only way to some member.
    return std::ranges::none_of(m_members, [&](const RemoteMember& member) {
        return member.url == url || (route->second.shared && member.reachability != Reachability::responding);
    });
}

bool MemberTable::isUpToDate(std::uint64_t member) const {
    const RemoteMember* found = findRemoteMember(m_members, member);
    // A member that is not listed may be new, and then only its list can tell.
    if (found == nullptr)
        return std::ranges::none_of(m_members, [](const RemoteMember& listed) {
            return listed.reachability == Reachability::responding && !listed.info.learner;
        });
    return !found->sample.status || appliedIndexOf(found->sample) >= m_listIndex;
}

void MemberTable::addUnlisted(std::uint64_t id) {
    const bool hasList = !m_members.empty() && m_members.front().listed;
    if (hasList || id == 0 || findRemoteMember(m_members, id) != nullptr) return;
    RemoteMember& member = m_members.emplace_back();
    member.info.id = id;
    member.listed = false;
}

void MemberTable::recordResponse(const std::string& url, const client::MemberSample& sample, Time sentAt, Time now) {
    const auto it = m_routes.find(url);
    if (it == m_routes.end()) return;
    const std::uint64_t id = sample.header.memberId;
    const bool shared = it->second.shared || (it->second.member != 0 && it->second.member != id);
    it->second = {true, true, shared, false, id, {}};
    addUnlisted(id);
    if (sample.status) addUnlisted(sample.status->leader);
    RemoteMember* member = findRemoteMember(m_members, id);
    // Requests at two URLs can overlap. Then it is unknown which response is newer, so the second one is dropped.
    if (member != nullptr && sentAt >= m_lastSeen[id]) {
        // The index goes back if the cluster was restored from a snapshot.
        if (appliedIndexOf(sample) < appliedIndexOf(member->sample)) m_listIndex = 0;
        if (id == m_listedBy) {
            m_listIndex = appliedIndexOf(sample);
            m_listedBy = 0;
        }
        member->sample = sample;
        ++member->samples;
        m_lastSeen[id] = now;
    }
    update(now);
}

void MemberTable::recordFailure(const std::string& url, const base::Error& error, Time now) {
    const auto it = m_routes.find(url);
    if (it == m_routes.end()) return;
    it->second.tried = true;
    it->second.responding = false;
    it->second.otherCluster = error.code == base::Errc::invalidArgument;
    it->second.problem = textOf(error);
    update(now);
}

void MemberTable::recordMembers(std::uint64_t from, const std::vector<client::MemberInfo>& members, Time now) {
    if (members.empty() || !isUpToDate(from)) return;
    std::vector<RemoteMember> listed;
    for (const client::MemberInfo& info : members) {
        const RemoteMember* known = findRemoteMember(m_members, info.id);
        listed.push_back(known != nullptr ? *known : RemoteMember{});
        listed.back().info = info;
        listed.back().listed = true;
    }
    m_members = std::move(listed);
    std::erase_if(m_lastSeen, [this](const auto& seen) { return findRemoteMember(m_members, seen.first) == nullptr; });
    m_listedBy = from;
    update(now);
}

std::vector<std::string> MemberTable::advertisedUrlsToPoll(const client::MemberInfo& member) const {
    bool needsTls = !m_givenUrls.empty(), allowsUnix = false, allowsLocal = true;
    for (const std::string& url : m_givenUrls) {
        const Route& route = m_routes.at(url);
        const bool dedicated = route.member == member.id && !route.shared;
        if (dedicated && route.responding) return {};
        // Every etcd with default flags has the same cluster ID and member ID, so the IDs alone cannot tell the server
        // behind a tunnel from one on this machine.
        if (dedicated || !route.tried) allowsLocal = false;
        needsTls = needsTls && url.starts_with("https:");
        allowsUnix = allowsUnix || url.starts_with("unix");
    }
    std::vector<std::string> urls;
    for (const std::string& text : member.clientUrls) {
        const auto url = base::Url::parseEndpoint(text);
        if (!url || (needsTls && !url->isTls()) || (url->isUnix() && !allowsUnix)) continue;
        if (allowsLocal || !isLocalUrl(*url)) urls.push_back(url->text());
    }
    return urls;
}

// Prefers a URL that leads only to this member, then one that the user named, and then the one in use.
std::optional<std::string> MemberTable::bestUrlOf(const RemoteMember& member) const {
    std::optional<std::string> best;
    std::tuple<bool, bool, bool> bestRank;
    for (const auto& [url, route] : m_routes) {
        if (!route.responding || route.member != member.info.id) continue;
        const std::tuple rank(!route.shared, isGiven(url), url == member.url);
        if (best && rank <= bestRank) continue;
        best = url;
        bestRank = rank;
    }
    return best;
}

base::Text MemberTable::problemOf(const RemoteMember& member) const {
    std::vector<std::string> urls = advertisedUrlsToPoll(member.info);
    if (!member.url.empty()) urls.insert(urls.begin(), member.url);
    for (const std::string& url : urls) {
        const auto route = m_routes.find(url);
        if (route == m_routes.end() || !route->second.tried) continue;
        if (!route->second.responding) return route->second.problem;
        return {RAFTARIUM_TEXT("Connect", "a different member responds at {0}"), {url}};
    }
    if (!member.listed) return {RAFTARIUM_TEXT("Connect", "its URL is unknown, because there is no member list"), {}};
    if (member.info.clientUrls.empty()) return {RAFTARIUM_TEXT("Control", "has not started yet"), {}};
    return {RAFTARIUM_TEXT("Connect", "its URL {0} cannot be used from here"), {member.info.clientUrls.front()}};
}

void MemberTable::updateMember(RemoteMember& member, Time now) const {
    if (auto url = member.samples > 0 ? bestUrlOf(member) : std::nullopt) {
        member.reachability = Reachability::responding;
        member.url = std::move(*url);
        member.problem = {};
        return;
    }
    const auto last = m_routes.find(member.url);
    const bool replaced = last != m_routes.end() && last->second.responding;
    if (replaced && member.reachability == Reachability::responding && now - m_lastSeen.at(member.info.id) < m_grace)
        return;
    const auto mayStillRespond = [&](const std::string& url) {
        const auto route = m_routes.find(url);
        return route != m_routes.end() &&
               (!route->second.tried || (route->second.responding && route->second.member == member.info.id));
    };
    if (member.reachability == Reachability::pending &&
        (std::ranges::any_of(m_givenUrls, mayStillRespond) ||
         std::ranges::any_of(advertisedUrlsToPoll(member.info), mayStillRespond)))
        return;
    member.reachability = Reachability::unreachable;
    member.problem = problemOf(member);
    if (replaced || (last != m_routes.end() && last->second.otherCluster)) member.url.clear();
}

void MemberTable::update(Time now) {
    std::set<std::string> urls(m_givenUrls.begin(), m_givenUrls.end());
    for (const std::string& url : urls) m_routes.try_emplace(url);
    for (const RemoteMember& member : m_members)
        for (std::string& url : advertisedUrlsToPoll(member.info))
            if (urls.size() < kMaxPolledUrls) urls.insert(std::move(url));
    for (const std::string& url : urls) m_routes.try_emplace(url);
    std::erase_if(m_routes, [&](const auto& route) { return !urls.contains(route.first); });
    for (RemoteMember& member : m_members) updateMember(member, now);
}

}  // namespace raftarium::control
