// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/connect/connect.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/url.h"
#include "cluster/control/connect/connect_failure.h"
#include "cluster/control/connect/connected_cluster.h"
#include "cluster/control/spec/login.h"

#include <algorithm>
#include <future>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kMaxGivenUrls = 16;
constexpr std::chrono::milliseconds kFirstPollsTimeout{1000};

// The first contact with one of the URLs that the user named.
struct FirstContact {
    std::string url;
    std::unique_ptr<client::MemberProbe> probe;
    base::Result<client::MemberSample> sample = base::Error{};
};

ConnectResult invalidConnectRequest(base::Error error) {
    return {nullptr, ConnectFailure::invalidRequest, std::move(error)};
}

// Contacts all URLs at once and anonymously. Those that have responded come first in the result.
base::Result<std::vector<FirstContact>> contactAll(const client::Servers& servers,
                                                   const std::shared_ptr<client::ClientGroup>& group) {
    std::vector<FirstContact> contacts;
    for (const std::string& url : servers.endpoints) {
        auto probe = client::MemberProbe::create(url, servers.credentials, group);
        if (!probe) return probe.error();
        contacts.push_back({url, std::move(*probe)});
    }
    std::vector<std::future<void>> running;
    for (FirstContact& contact : contacts)
        running.push_back(std::async(std::launch::async, [&contact] { contact.sample = contact.probe->identify(); }));
    running.clear();  // waits for them
    std::stable_partition(contacts.begin(), contacts.end(),
                          [](const FirstContact& contact) { return contact.sample.ok(); });
    const FirstContact& first = contacts.front();
    for (const FirstContact& other : contacts) {
        if (other.sample && other.sample->header.clusterId != first.sample->header.clusterId)
            return base::sayError(
                base::Errc::invalidArgument,
                {RAFTARIUM_TEXT("Connect", "{0} and {1} belong to different clusters"), {first.url, other.url}});
    }
    return contacts;
}

// Reports the most specific failure, because a URL with a TLS problem says more than one that is down.
ConnectResult explainAllFailed(const std::vector<FirstContact>& contacts, const client::Credentials& credentials) {
    std::vector<std::future<ConnectResult>> running;
    for (const FirstContact& contact : contacts)
        running.push_back(
            std::async(std::launch::async, explainNoResponse, contact.url, credentials, contact.sample.error()));
    ConnectResult best;
    for (auto& one : running) {
        ConnectResult result = one.get();
        const bool saysMore = best.failure == ConnectFailure::unreachable && result.failure != best.failure;
        if (best.failure == ConnectFailure::none || saysMore) best = std::move(result);
    }
    return best;
}

// Moves the contact that has listed the members to the front. The list is empty behind a gRPC proxy, and for users
// other than root on etcd 3.5.28 and 3.6.9.
base::Result<std::vector<client::MemberInfo>> listFirstMembers(std::vector<FirstContact>& contacts) {
    base::Error error;
    std::vector<client::MemberInfo> members;
    bool responded = false;
    // Every contact gets the request, because any of them may be a proxy.
    for (FirstContact& contact : contacts) {
        if (!contact.sample) break;
        auto list = contact.probe->members();
        if (!list) error = list.error();
        if (isApiError(error, base::ApiError::authFailed)) break;
        responded = responded || list.ok() || isApiError(error, base::ApiError::permissionDenied);
        if (!list || list->second.empty() || !members.empty()) continue;
        members = std::move(list->second);
        std::swap(contact, contacts.front());
    }
    if (responded) return members;
    if (isApiError(error, base::ApiError::notSupportedForLearner))
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("Connect", "{0} is a learner, which cannot list the members: use a voter's URL"),
             {contacts.front().url}});
    return error;
}

ClusterSpec connectedSpec(const FirstContact& contact, client::Credentials credentials) {
    ClusterSpec spec;
    spec.name = base::Url::parseEndpoint(contact.url)->address();
    spec.pace = PacePreset::etcd;
    spec.timing = paceOf(spec.pace);
    Logins::set(spec.name, {std::exchange(credentials.user, {}), std::exchange(credentials.password, {})});
    JoinedCluster& joined = spec.joined.emplace();
    joined.clusterId = contact.sample->header.clusterId;
    joined.url = contact.url;
    joined.credentials = std::move(credentials);
    joined.hasLearner = false;
    return spec;
}

MemberTable firstMemberTable(const std::vector<FirstContact>& contacts, const std::vector<std::string>& urls,
                             const std::vector<client::MemberInfo>& members) {
    MemberTable table(urls, members);
    const auto now = std::chrono::steady_clock::now();
    for (const FirstContact& contact : contacts) {
        if (contact.sample)
            table.recordResponse(contact.url, *contact.sample, now, now);
        else
            table.recordFailure(contact.url, contact.sample.error(), now);
    }
    return table;
}

}  // namespace

base::Result<client::Servers> serversToConnect(const ConnectRequest& request) {
    if (request.urls.empty() || request.urls.size() > kMaxGivenUrls)
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Connect", "enter between 1 and {0} client URLs"), {kMaxGivenUrls}});
    client::Servers servers{{}, request.credentials};
    servers.credentials.readOnly = true;
    if (servers.credentials.maxRequestsPerSecond <= 0)
        servers.credentials.maxRequestsPerSecond = kDefaultRequestsPerSecond;
    for (const std::string& text : request.urls) {
        auto url = canonicalUrl(text, request.credentials);
        if (!url) return url.error();
        if (std::ranges::count(servers.endpoints, *url) == 0) servers.endpoints.push_back(std::move(*url));
    }
    return servers;
}

ConnectResult connectCluster(const ConnectRequest& request) {
    const auto servers = serversToConnect(request);
    if (!servers) return invalidConnectRequest(servers.error());
    const client::Credentials& credentials = servers->credentials;
    // A URL is added to the group only after a member has responded there.
    auto group = client::ClientGroup::create({{}, credentials});
    auto contacts = contactAll(*servers, group);
    if (!contacts) return invalidConnectRequest(contacts.error());
    FirstContact& first = contacts->front();
    if (!first.sample) return explainAllFailed(*contacts, credentials);
    group->expectCluster(first.sample->header.clusterId);

    const auto members = listFirstMembers(*contacts);
    if (!members) {
        auto rejection = explainRejection(first.url, credentials, members.error());
        return rejection ? std::move(*rejection) : ConnectResult{nullptr, ConnectFailure::unreachable, members.error()};
    }
    // Other errors do not prevent connecting. A cluster without a leader cannot log anyone in, but is worth a look.
    if (const base::Status access = first.probe->checkKeyAccess(); !access) {
        auto rejection = explainRejection(first.url, credentials, access.error());
        if (rejection && (request.requireKeys || rejection->failure == ConnectFailure::wrongPassword))
            return std::move(*rejection);
    }
    for (FirstContact& contact : *contacts) {
        if (!contact.sample) continue;
        group->addEndpoint(contact.url);
        if (contact.sample->status) continue;
        if (auto signedIn = contact.probe->poll()) contact.sample = std::move(signedIn);
    }
    ClusterSpec spec = connectedSpec(first, credentials);
    auto monitor = std::make_shared<MemberMonitor>(spec, firstMemberTable(*contacts, servers->endpoints, *members),
                                                   std::move(group), kStagePollInterval);
    auto cluster = std::make_unique<ConnectedCluster>(std::move(spec), std::move(monitor));
    cluster->awaitFirstPolls(kFirstPollsTimeout);
    return {std::move(cluster)};
}

}  // namespace raftarium::control
