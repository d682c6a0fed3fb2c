// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/peer_headers.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"
#include "cluster/common/base/version.h"

#include <absl/strings/str_join.h>

#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::string_view kLowestClusterVersion = "3.0.0";

// 0.0 if the text is no version.
base::MinorVersion minorVersion(std::string_view text) {
    return base::parseMinorVersion(text).value_or(base::MinorVersion());
}

// Each side says its version and the lowest that it speaks with. etcd 2 says nothing.
bool speaksWith(const HttpRequest& request) {
    const auto own = node::kNewestClusterVersion, lowest = minorVersion(kLowestClusterVersion);
    const std::string_view theirLowest = request.header("x-min-cluster-version");
    return minorVersion(request.header(kServerVersionHeader)) >= lowest && minorVersion(theirLowest) <= own;
}

HttpResponse refused(int status, std::string_view text) { return HttpResponse::error(status, text); }

}  // namespace

HttpHeaders requestHeaders(const node::NodeStatus& self, const std::vector<std::string>& ownPeerUrls,
                           const PeerAccess& access, std::uint64_t to, const std::string& host) {
    HttpHeaders out = {{"Host", host},
                       {"X-Server-From", base::hexId(self.nodeId)},
                       {"X-Server-Version", base::etcdRelease(self.peerLevel)},
                       {"X-Min-Cluster-Version", std::string(kLowestClusterVersion)},
                       {"X-Etcd-Cluster-ID", base::hexId(self.clusterId)},
                       {"X-Raft-To", base::hexId(to)},
                       {"X-PeerURLs", absl::StrJoin(ownPeerUrls, ",")},
                       {"X-Incarnation", std::to_string(self.incarnation)}};
    if (self.firstStart) out.emplace_back("X-First-Start", "1");
    if (!access.instance().empty()) out.emplace_back("X-Instance", access.instance());
    return out;
}

HttpHeaders responseHeaders(const node::NodeStatus& self) {
    return {{std::string(kServerVersionHeader), base::etcdRelease(self.peerLevel)},
            {std::string(kClusterIdHeader), base::hexId(self.clusterId)},
            {std::string(kIncarnationHeader), std::to_string(self.incarnation)}};
}

PeerSelf peerSelfOf(std::string_view from, std::string_view incarnation, std::string_view version) {
    PeerSelf out;
    out.id = base::parseHexId(from).value_or(0);
    out.incarnation = base::parseNumber<std::uint64_t>(incarnation).value_or(0);
    out.version = version;
    return out;
}

telemetry::MessageKey messageKeyOf(const HttpRequest& request) {
    const PeerSelf sender = peerSelfOf(request.header("x-server-from"), request.header(kIncarnationHeader), {});
    if (sender.incarnation == 0) return {sender.id, 0, 0};
    return {sender.id, sender.incarnation,
            base::parseNumber<std::uint64_t>(request.header(kCounterHeader)).value_or(0)};
}

std::optional<HttpResponse> refusalOf(const HttpRequest& request, const node::NodeStatus& self,
                                      const PeerAccess& access) {
    if (!speaksWith(request)) return refused(412, kIncompatibleVersion);
    if (request.header(kClusterIdHeader) != base::hexId(self.clusterId)) return refused(412, kClusterIdMismatch);
    if (const std::string why = access.refusal(request.header("x-instance")); !why.empty()) return refused(412, why);
    return std::nullopt;
}

std::optional<HttpResponse> streamRefusal(const HttpRequest& request, std::uint64_t from, const node::Node& node,
                                          const PeerAccess& access) {
    const node::NodeStatus self = node.status();
    if (auto refusal = refusalOf(request, self, access)) return refusal;
    if (from == 0 || from == self.nodeId || raft::isLocalTarget(from)) return refused(404, "invalid from");
    // In lockstep, a stream opens at an unrepeatable time, so the Raft loop decides whom it listens to.
    const bool checksMembership = !node.clock().isInLockstep();
    if (checksMembership && node.wasRemoved(from))
        return refused(410, "member " + base::hexId(from) + " was removed from the cluster");
    if (request.header("x-raft-to") != base::hexId(self.nodeId)) return refused(412, "to field mismatch");
    if (!checksMembership || request.header("x-first-start").empty()) return std::nullopt;
    // Just started, it does not know yet who was here before: the entries that say so are still to be applied.
    if (self.applied < self.commit) return refused(404, "this member is still starting; try again");
    const node::Membership known = node.membership();
    const auto member = known.members.find(from);
    const bool published = member != known.members.end() && !member->second.clientUrls.empty();
    return published ? std::optional(refused(409, node::alreadyBootstrapped(from))) : std::nullopt;
}

}  // namespace raftarium::rpc
