// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/join_cluster.h"

#include "cluster/server/rpc/peers/bootstrap_client.h"
#include "cluster/server/rpc/peers/peer_port.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <optional>
#include <thread>

namespace raftarium::rpc {
namespace {

constexpr std::chrono::milliseconds kAskAgainAfter{100};
constexpr std::chrono::seconds kAskFor{2};
// For an answer. One that does not listen yet may begin to within the first; the second is for busy machines.
constexpr base::Nanoseconds kAnswerWithin = 2 * base::kSecond, kLateAnswerWithin = 10 * base::kSecond;

std::vector<std::string> urlsOfOthers(const node::Config& config) {
    std::vector<std::string> out;
    const auto& own = config.initialAdvertisePeerUrls;
    for (const auto& [name, urls] : config.initialCluster)
        for (const std::string& url : urls)
            if (std::find(own.begin(), own.end(), url) == own.end()) out.push_back(url);
    return out;
}

}  // namespace

// A member that has just started may not have applied the entry that adds this one, so the others are asked, too, and
// all of them again for a while.
base::Result<node::Membership> fetchMembership(const node::Config& config) {
    const auto giveUp = std::chrono::steady_clock::now() + kAskFor;
    const auto tls = peerTls(config, [](const std::string&) {});
    if (!tls) return tls.error();
    BootstrapClient client(config, tls->client);
    std::optional<node::Membership> answer;
    std::string asked;
    // True: one of them has this member in its answer.
    const auto askAll = [&](bool wait, base::Nanoseconds within) {
        asked.clear();
        std::uint64_t publishedId = 0;
        for (const std::string& url : urlsOfOthers(config)) {
            auto members = client.members(url, wait, within);
            if (!members) {
                const std::string& why = members.error().text;
                asked += "\n  " + (why.starts_with(url) ? why : url + ": " + why);
                continue;
            }
            const node::Member* const self = node::memberWithPeerUrls(*members, config.initialAdvertisePeerUrls);
            // A lagging peer may still list the removed member that had these URLs. Only another ID overrules its
            // answer.
            if (publishedId != 0 && (!self || self->id == publishedId)) continue;
            answer = *members;
            if (!self) continue;
            if (self->clientUrls.empty()) return true;
            publishedId = self->id;
        }
        return publishedId != 0;
    };
    // The first round does not wait for a member to listen, so a dead one causes no delay while another is running.
    bool known = askAll(false, kAnswerWithin) || (!answer && askAll(true, kAnswerWithin)) ||
                 (!answer && askAll(false, kLateAnswerWithin));
    while (!known && answer && std::chrono::steady_clock::now() < giveUp) {
        std::this_thread::sleep_for(kAskAgainAfter);
        known = askAll(false, kAnswerWithin);
    }
    if (answer) return std::move(*answer);
    const char* const advice = asked.find("certificate") != std::string::npos
                                   ? "check this node's peer certificate, and the CAs and names that both sides allow"
                                   : "add the peer URL of a running member to --initial-cluster, or use "
                                     "--initial-cluster-state new to create a new cluster";
    return base::Error{
        base::Errc::unavailable,
        "cannot fetch the members of the existing cluster; tried these peer URLs from --initial-cluster:" + asked +
            "\n" + advice,
        0};
}

node::Membership membersKnownToOthers(const node::Config& config) {
    node::Membership known;
    const std::vector<std::string> urls = urlsOfOthers(config);
    const auto tls = peerTls(config, [](const std::string&) {});
    if (urls.empty() || !tls) return known;
    BootstrapClient client(config, tls->client);
    std::vector<std::future<node::Membership>> answers;
    for (const std::string& url : urls) {
        answers.push_back(std::async(std::launch::async, [&client, url] {
            auto members = client.members(url, false, 500 * base::kMillisecond);
            return members ? std::move(*members) : node::Membership();
        }));
    }
    for (auto& answer : answers) {
        for (auto& [id, member] : answer.get().members) {
            const auto [it, added] = known.members.try_emplace(id, member);
            if (!added && it->second.clientUrls.empty()) it->second = member;
        }
    }
    return known;
}

}  // namespace raftarium::rpc
