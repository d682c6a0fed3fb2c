// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/join/way_check.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/control/client/tls_check.h"
#include "cluster/control/join/socket_address.h"

#include <algorithm>
#include <future>
#include <utility>

namespace raftarium::control {
namespace {

using base::Errc;

constexpr std::chrono::milliseconds kConnectWithin{2000};
constexpr std::int64_t kAnswerMs = 2000;

std::string nameOf(const client::MemberInfo& member) {
    return member.name.empty() ? base::hexId(member.id) : member.name;
}

std::string joined(const std::vector<std::string>& urls) {
    std::string out;
    for (const std::string& url : urls) out += (out.empty() ? "" : ", ") + url;
    return out;
}

// Why none of these addresses of a member can be connected to; empty: one can.
Unreached unreachedAt(const std::vector<std::string>& urls) {
    Unreached last;
    for (const std::string& url : urls) {
        const auto parsed = base::Url::parseEndpoint(url);
        if (!parsed || parsed->isUnix()) continue;
        last = tryToReach(parsed->host, static_cast<std::uint16_t>(parsed->port), kConnectWithin);
        if (last.why.empty()) return last;
    }
    return last;
}

std::string whyNoClients(const JoinPlan& plan, const client::MemberInfo& member) {
    client::ClientOptions options;
    options.endpoints = member.clientUrls;
    options.credentials = plan.request.credentials;
    options.dialTimeoutMs = options.requestTimeoutMs = kAnswerMs;
    const auto status = client::EtcdClient::create(options)->status();
    if (!status) return status.error().text;
    return status->header.clusterId == plan.clusterId ? "" : "that address belongs to a member of another cluster";
}

base::Status checkMember(const JoinPlan& plan, const client::MemberInfo& member, bool asked) {
    if (member.peerUrls.empty() || member.clientUrls.empty()) return {};  // it has never started
    const Unreached peers = unreachedAt(member.peerUrls);
    const std::string clients = asked ? std::string() : whyNoClients(plan, member);
    if (!peers.why.empty() && !peers.nameUnknown && !clients.empty() && member.id != plan.leader) return {};  // down
    if (!peers.why.empty())
        return base::sayError(
            Errc::unavailable,
            {RAFTARIUM_TEXT("Join",
                            "the other members connect to {0} at {1}, but this machine cannot reach that address "
                            "({2}). The new member would need to reach it too, so the cluster was not changed"),
             {nameOf(member), joined(member.peerUrls), peers.why}});
    if (!clients.empty())
        return base::sayError(
            Errc::unavailable,
            {RAFTARIUM_TEXT("Join",
                            "{0} advertises the client URL {1}, but this machine cannot reach that URL ({2}). Removing "
                            "the new member later may require that URL, so the cluster was not changed"),
             {nameOf(member), joined(member.clientUrls), clients}});
    return {};
}

bool isOfThisMachine(const std::vector<std::string>& urls) {
    return std::any_of(urls.begin(), urls.end(), [](const std::string& url) {
        const auto parsed = base::Url::parseEndpoint(url);
        return parsed && (parsed->isUnix() || isHere(parsed->host));
    });
}

}  // namespace

base::Status checkWayThere(const JoinPlan& plan, std::uint64_t asked) {
    std::vector<std::future<base::Status>> checks;
    for (const client::MemberInfo& member : plan.members)
        checks.push_back(std::async(std::launch::async,
                                    [&plan, &member, asked] { return checkMember(plan, member, member.id == asked); }));
    base::Status first;
    for (auto& check : checks)
        if (auto checked = check.get(); !checked && first) first = std::move(checked);
    return first;
}

base::Status checkWayBack(const std::string& own, const std::vector<client::MemberInfo>& members) {
    const auto url = base::Url::parse(own);
    if (!url) return url.error();
    const AddressKind kind = kindOf(url->host);
    if (kind == AddressKind::any)
        return base::sayError(Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Join",
                                              "{0} is not a reachable address: use --peer-url to specify an address at "
                                              "which the members can reach this machine"),
                               {own}});
    if (kind != AddressKind::loopback) return {};
    for (const client::MemberInfo& member : members)
        if (!member.peerUrls.empty() && !isOfThisMachine(member.peerUrls))
            return base::sayError(
                Errc::invalidArgument,
                {RAFTARIUM_TEXT("Join",
                                "{0} is a loopback address, but {1} runs on another machine ({2}): use --peer-url to "
                                "specify an address at which the members can reach this machine"),
                 {own, nameOf(member), joined(member.peerUrls)}});
    return {};
}

}  // namespace raftarium::control
