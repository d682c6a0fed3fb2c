// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/learner.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/paths.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

namespace raftarium::control {
namespace {

using base::ApiError;
using base::Errc;
using Clock = std::chrono::steady_clock;

// etcd allows a change of members when all voters were connected for five seconds.
constexpr std::chrono::seconds kJoinWithin{15}, kLeaveWithin{10};
constexpr std::chrono::milliseconds kTryAgainAfter{300};
constexpr std::int64_t kChangeAnswerMs = 8000;

std::vector<std::string> urlsOfOthers(const ClusterSpec& spec) {
    std::vector<std::string> urls;
    if (!spec.joined->url.empty()) urls.push_back(spec.joined->url);
    for (const NodeSpec& node : spec.nodes)
        if (node.isForeign())
            for (const std::string& url : node.clientUrls)
                if (std::find(urls.begin(), urls.end(), url) == urls.end()) urls.push_back(url);
    return urls;
}

std::unique_ptr<client::EtcdClient> clientOf(const ClusterSpec& spec, std::vector<std::string> urls) {
    client::ClientOptions options;
    options.endpoints = std::move(urls);
    options.credentials = spec.credentials();
    options.credentials.readOnly = false;  // the user agreed to adding and removing our learner
    if (Login joined = Logins::of(joinedAs(spec.name)); !joined.user.empty()) {
        options.credentials.user = std::move(joined.user);
        options.credentials.password = std::move(joined.password);
    }
    options.requestTimeoutMs = kChangeAnswerMs;
    return client::EtcdClient::create(options);
}

std::optional<std::uint64_t> idAt(const std::vector<client::MemberInfo>& members, const std::string& peerUrl) {
    for (const client::MemberInfo& member : members)
        if (std::find(member.peerUrls.begin(), member.peerUrls.end(), peerUrl) != member.peerUrls.end())
            return member.id;
    return std::nullopt;
}

// The refusals that a person can do something about, in plain words; all others as etcd has them.
base::Error whyNotAdded(const base::Error& error) {
    if (isApiError(error, ApiError::tooManyLearners))
        return base::sayError(
            Errc::exists,
            {RAFTARIUM_TEXT(
                 "Join",
                 "this cluster already has a learner, and etcd allows only one: promote or remove that learner first"),
             {}});
    if (isApiError(error, ApiError::unhealthy) || isApiError(error, ApiError::memberNotEnoughStarted))
        return base::sayError(
            Errc::unavailable,
            {RAFTARIUM_TEXT(
                 "Join",
                 "cannot join, because all members must have been up for a few seconds ({0}). Start the "
                 "members that are down and try again, or connect as a client instead (raftarium --connect)"),
             {textOf(error)}});
    return error;
}

// Without an answer it may have been done all the same.
bool isNoAnswer(const base::Error& error) {
    const bool lost = error.code == Errc::unavailable || error.code == Errc::timeout;
    return lost && !isApiError(error, ApiError::unhealthy) && !isApiError(error, ApiError::memberNotEnoughStarted) &&
           !isApiError(error, ApiError::noLeader);
}

// True: it is gone. False: this member is of another cluster, and can say nothing.
base::Result<bool> removeBy(client::EtcdClient& client, const ClusterSpec& spec) {
    const auto members = client.members();
    if (!members) return members.error();
    if (members->first.clusterId != spec.joined->clusterId) return false;
    // By its URL: the id may not have been written down in time.
    const auto id = idAt(members->second, spec.nodes.front().knownPeerUrl());
    if (!id) return true;
    const auto removed = client.memberRemove(*id);
    if (removed || removed.error().code == Errc::notFound) return true;
    return removed.error();
}

}  // namespace

std::string joinedAs(const std::string& cluster) { return "joined " + cluster; }

base::Result<std::uint64_t> addLearner(const ClusterSpec& spec, bool& unclear) {
    const auto client = clientOf(spec, {spec.joined->url});
    const std::string peerUrl = spec.nodes.front().knownPeerUrl();
    const auto deadline = Clock::now() + kJoinWithin;
    while (true) {
        const auto added = client->memberAdd({peerUrl}, true);
        unclear = false;
        if (added) return added->front().id;
        if (isNoAnswer(added.error())) {
            const auto now = client->members();
            unclear = !now;
            if (const auto id = now ? idAt(now->second, peerUrl) : std::nullopt) return *id;
        }
        if (!isApiError(added.error(), ApiError::unhealthy) || Clock::now() > deadline)
            return whyNotAdded(added.error());
        std::this_thread::sleep_for(kTryAgainAfter);
    }
}

base::Status removeLearner(const ClusterSpec& spec) {
    std::vector<std::unique_ptr<client::EtcdClient>> clients;
    for (const std::string& url : urlsOfOthers(spec)) clients.push_back(clientOf(spec, {url}));
    const auto deadline = Clock::now() + kLeaveWithin;
    base::Error last = base::sayError(
        Errc::unavailable, {RAFTARIUM_TEXT("Join", "the members' addresses now belong to a different cluster"), {}});
    do {
        for (const auto& client : clients) {
            const auto gone = removeBy(*client, spec);
            if (gone && *gone) return {};
            if (!gone) last = gone.error();
            if (Clock::now() > deadline) break;
        }
        std::this_thread::sleep_for(kTryAgainAfter);
    } while (Clock::now() < deadline);
    return last;
}

}  // namespace raftarium::control
