// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/members/membership.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"

#include <algorithm>
#include <optional>

namespace raftarium::node {
namespace {

std::string memberText(const base::MinorVersion& version) {
    return std::to_string(version.major) + "." + std::to_string(version.minor);
}

}  // namespace

const Member* memberWithPeerUrls(const Membership& membership, std::vector<std::string> peerUrls) {
    std::sort(peerUrls.begin(), peerUrls.end());
    for (const auto& [id, member] : membership.members) {
        std::vector<std::string> urls = member.peerUrls;
        std::sort(urls.begin(), urls.end());
        if (urls == peerUrls) return &member;
    }
    return nullptr;
}

void replaceClientUrls(Membership& membership, const std::map<std::string, std::string>& urlsByName) {
    for (auto& [id, member] : membership.members)
        if (const auto url = urlsByName.find(member.name); url != urlsByName.end() && !member.clientUrls.empty())
            member.clientUrls = {url->second};
}

base::Status refuseNewerCluster(std::string_view clusterVersion, std::string_view where) {
    if (clusterVersion.empty()) return {};
    const base::MinorVersion ours = kNewestClusterVersion;
    const auto theirs = base::parseMinorVersion(clusterVersion);
    if (!theirs)
        return base::Error{base::Errc::corruption, std::string(where) + ": the cluster version \"" +
                                                       std::string(clusterVersion) + "\" is not a version"};
    if (*theirs <= ours) return {};
    return base::Error{base::Errc::unimplemented,
                       std::string(where) + ": cluster cannot be downgraded (current version: " + memberText(ours) +
                           " is lower than determined cluster version: " + memberText(*theirs) +
                           "). Use server version " + memberText(*theirs) + " or later"};
}

std::string alreadyBootstrapped(std::uint64_t id) {
    const std::string hex = base::hexId(id);
    return "member " + hex +
           " has already been bootstrapped, but its data directory is empty. Its votes and acknowledged entries are "
           "lost, so it cannot rejoin as if it were new. Restore its data directory, or remove the member (member "
           "remove " +
           hex +
           "), add it again (member add), and start it with an empty data directory and "
           "--initial-cluster-state=existing";
}

}  // namespace raftarium::node
