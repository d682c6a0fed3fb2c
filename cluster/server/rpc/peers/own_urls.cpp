// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/own_urls.h"

#include "cluster/common/base/url.h"
#include "cluster/server/rpc/edge/name_lookups.h"
#include "cluster/server/rpc/edge/socket_address.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <thread>
#include <utility>

namespace raftarium::rpc {
namespace {

using Moment = std::chrono::steady_clock::time_point;
using Warn = std::function<void(const std::string&)>;

constexpr base::Nanoseconds kResolveWithin = 30 * base::kSecond;  // as in etcd
constexpr std::chrono::seconds kResolveAgainAfter{1};

// The addresses of a name; none if they are not known in time. The look-up itself may take longer.
std::vector<std::string> resolveUntil(const std::string& host, Moment giveUp, const Warn& warn) {
    for (bool first = true;; first = false) {
        const auto answer = std::make_shared<std::promise<NameLookups::Answer>>();
        auto future = answer->get_future();
        lookUpApart([answer, host] { answer->set_value(addressesOf(host)); });
        if (future.wait_until(giveUp) != std::future_status::ready) return {};
        auto found = future.get();
        if (found) return std::move(*found);
        if (first) warn(found.error().text + "; retrying for 30 s");
        if (std::chrono::steady_clock::now() + kResolveAgainAfter >= giveUp) return {};
        std::this_thread::sleep_for(kResolveAgainAfter);
    }
}

struct Place {
    base::Url url;
    std::vector<std::string> ips;  // in one spelling each
};

bool isSame(const Place& one, const Place& other) {
    if (one.url.scheme != other.url.scheme || one.url.port != other.url.port) return false;
    if (one.url.host == other.url.host) return true;
    return std::any_of(one.ips.begin(), one.ips.end(), [&](const std::string& ip) {
        return std::find(other.ips.begin(), other.ips.end(), ip) != other.ips.end();
    });
}

std::vector<Place> placesOf(const UrlList& urls, Moment giveUp, const Warn& warn) {
    std::vector<Place> out;
    for (const std::string& url : urls) {
        const auto parsed = base::Url::parse(url);
        if (!parsed) continue;
        Place place{*parsed, {}};
        if (const auto address = SocketAddress::ofIp(parsed->host, 0); address && !parsed->isUnix())
            place.ips = {address->ip()};
        else if (!parsed->isUnix())
            place.ips = resolveUntil(parsed->host, giveUp, warn);
        out.push_back(std::move(place));
    }
    return out;
}

}  // namespace

bool samePlaces(const UrlList& one, const UrlList& other, base::Nanoseconds within, const Warn& warn) {
    if (one.size() != other.size()) return false;
    if (std::is_permutation(one.begin(), one.end(), other.begin())) return true;
    const Moment giveUp = std::chrono::steady_clock::now() + std::chrono::nanoseconds(within);
    const std::vector<Place> ours = placesOf(one, giveUp, warn), theirs = placesOf(other, giveUp, warn);
    return ours.size() == one.size() &&
           std::is_permutation(ours.begin(), ours.end(), theirs.begin(), theirs.end(), isSame);
}

void takeUrlsOfInitialCluster(node::Config& config, const Warn& warn) {
    const auto own = std::find_if(config.initialCluster.begin(), config.initialCluster.end(),
                                  [&](const auto& member) { return member.first == config.name; });
    if (own == config.initialCluster.end()) return;
    if (config.initialClusterExisting || samePlaces(own->second, config.initialAdvertisePeerUrls, kResolveWithin, warn))
        config.initialAdvertisePeerUrls = own->second;
}

void takeUrlsOfCluster(node::Config& config, const node::Membership& existing, const Warn& warn) {
    if (node::memberWithPeerUrls(existing, config.initialAdvertisePeerUrls) != nullptr) return;
    const auto isAnother = [&](const UrlList& urls) {
        return std::any_of(config.initialCluster.begin(), config.initialCluster.end(), [&](const auto& listed) {
            return listed.first != config.name && listed.second.size() == urls.size() &&
                   std::is_permutation(urls.begin(), urls.end(), listed.second.begin());
        });
    };
    const Moment giveUp = std::chrono::steady_clock::now() + std::chrono::nanoseconds(kResolveWithin);
    for (const auto& [id, member] : existing.members) {
        const base::Nanoseconds left = std::chrono::nanoseconds(giveUp - std::chrono::steady_clock::now()).count();
        if (isAnother(member.peerUrls) || !samePlaces(member.peerUrls, config.initialAdvertisePeerUrls, left, warn))
            continue;
        for (auto& [name, urls] : config.initialCluster)
            if (name == config.name) urls = member.peerUrls;
        config.initialAdvertisePeerUrls = member.peerUrls;
        return;
    }
}

}  // namespace raftarium::rpc
