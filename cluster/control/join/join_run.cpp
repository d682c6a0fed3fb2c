// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Joining a cluster of others, and leaving it.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "cluster/control/controller.h"
#include "cluster/control/join/foreign_members.h"
#include "cluster/control/join/join.h"
#include "cluster/control/join/learner.h"
#include "cluster/control/join/learner_checks.h"
#include "cluster/control/join/peer_address.h"
#include "cluster/control/join/way_check.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/cluster_lock.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

namespace raftarium::control {
namespace {

using base::Errc;

constexpr std::size_t kHostInNameMax = 28;

// "at-10-0-0-5", or with a number behind it where there is one.
std::string nameFor(const std::string& url) {
    const auto parsed = base::Url::parseEndpoint(url);
    std::string host = parsed ? parsed->host.substr(0, kHostInNameMax) : "cluster";
    for (char& c : host)
        c = std::isalnum(static_cast<unsigned char>(c)) != 0 ? static_cast<char>(std::tolower(c)) : '-';
    std::string name = "at-" + host;
    std::error_code error;
    for (int number = 2; std::filesystem::exists(clusterDirectory(name), error); ++number)
        name = "at-" + host + "-" + std::to_string(number);
    return name;
}

void deleteFiles(const std::string& directory) {
    std::error_code error;
    if (auto sockets = socketDirectory(directory)) std::filesystem::remove_all(*sockets, error);
    std::filesystem::remove_all(directory, error);
}

ClusterSpec specOfPlan(const JoinPlan& plan, const PeerAddress& address, std::uint16_t clientPort) {
    ClusterSpec spec;
    spec.name = nameFor(plan.request.url);
    spec.directory = clusterDirectory(spec.name);
    spec.token = "joined";  // of no use in a cluster that exists
    spec.pace = PacePreset::etcd;
    spec.timing = paceOf(PacePreset::etcd);
    spec.reconfigured = true;
    spec.peerTls = plan.peerTls;
    spec.joined = JoinedCluster{plan.clusterId, plan.request.url, plan.request.credentials, plan.request.peerFiles,
                                plan.request.peerCaFile};
    NodeSpec node;
    node.name = plan.learner;
    node.id = memberId(address.url, spec.token);  // until the cluster has given it one
    node.dataDir = spec.directory + "/" + node.name;
    node.clientPort = clientPort;
    node.peerPort = address.port;
    node.peerTls = plan.peerTls;
    node.peerUrls = {address.url};
    node.listenPeerUrl = address.listenUrl;
    spec.nodes.push_back(std::move(node));
    for (NodeSpec& other : foreignNodes(plan.members, spec.nodes)) spec.nodes.push_back(std::move(other));
    return spec;
}

base::Error staysBehind(const ClusterSpec& spec, const base::Error& why) {
    return base::sayError(
        why.code,
        {RAFTARIUM_TEXT("Join",
                        "{0}; the learner could not be removed because no other member was reachable ({1}). Retry with "
                        "'raftariumctl cluster leave {2}', and add --forget if that cluster no longer exists"),
         {abandonedText(spec), textOf(why), spec.name}});
}

}  // namespace

base::Result<ClusterSpec> join(const JoinPlan& plan, std::chrono::seconds foundWithin) {
    if (auto made = makeClustersDirectory(); !made) return made.error();
    auto reserved = reservePorts(2, memberId(plan.request.url, std::to_string(plan.clusterId)));
    if (!reserved) return reserved.error();
    std::vector<std::string> peerUrls;
    for (const client::MemberInfo& member : plan.members)
        peerUrls.insert(member.id == plan.leader ? peerUrls.begin() : peerUrls.end(), member.peerUrls.begin(),
                        member.peerUrls.end());
    const auto address = choosePeerAddress(plan.request.peerUrl, peerUrls, plan.peerTls, reserved->ports[1]);
    if (!address) return address.error();
    if (auto back = checkWayBack(address->url, plan.members); !back) return back.error();
    if (plan.peerTls)
        if (auto valid = checkLearnerCertificate(plan.request.peerFiles.certFile, address->url); !valid)
            return valid.error();
    const auto doorstep = Doorstep::listen(*address);
    if (!doorstep) return doorstep.error();

    // Written before the others know of the learner: whatever ends this program, what is left behind can be found.
    ClusterSpec spec = specOfPlan(plan, *address, reserved->ports[0]);
    const Login login{plan.request.credentials.user, plan.request.credentials.password};
    Logins::set(spec.name, login);
    Logins::set(joinedAs(spec.name), login);
    if (auto made = makeDirectory(spec.directory); !made) return made.error();
    const auto giveUp = [&](const base::Error& error) {
        deleteFiles(spec.directory);
        return error;
    };
    // What cannot be taken out now is found again by its files.
    const auto takeBack = [&](const base::Error& error) {
        if (auto removed = removeLearner(spec); !removed) return staysBehind(spec, removed.error());
        return giveUp(error);
    };
    if (auto written = writeSpec(spec); !written) return giveUp(written.error());
    bool unclear = false;
    const auto id = addLearner(spec, unclear);
    if (!id) return unclear ? takeBack(id.error()) : giveUp(id.error());
    spec.nodes.front().id = *id;
    if (auto written = writeSpec(spec); !written) return takeBack(written.error());
    if (doorstep->isFound(foundWithin)) return spec;
    return takeBack(base::sayError(
        Errc::unavailable,
        {RAFTARIUM_TEXT("Join",
                        "no member can reach this machine at {0}, so the learner was removed: use --peer-url to "
                        "specify an address that the members can reach, and check your firewall"),
         {address->url}}));
}

base::Status leave(const std::string& cluster, bool forget) {
    if (auto checked = checkDataHome(); !checked) return checked;
    if (auto checked = checkClusterName(cluster); !checked) return checked;
    const std::string directory = clusterDirectory(cluster);
    const auto spec = readSpec(directory);
    if (!spec) return spec.error();
    if (!spec->joined)
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT("Join", "{0} is a local cluster, so you cannot leave it: destroy the cluster instead"),
             {cluster}});
    const auto lock = ClusterLock::acquire(directory);
    if (!lock) {
        if (lock.error().code != Errc::unavailable) return lock.error();
        return base::sayError(Errc::unavailable,
                              {RAFTARIUM_TEXT("Join",
                                              "cluster {0} is still open in process {1}: close the cluster in that "
                                              "process, and the learner will be removed automatically"),
                               {cluster, ClusterLock::holder(directory).pid}});
    }
    if (!forget) {
        if (auto removed = removeLearner(*spec); !removed) return staysBehind(*spec, removed.error());
    }
    deleteFiles(directory);
    return {};
}

std::vector<ClusterSpec> abandonedJoins() {
    std::vector<ClusterSpec> out;
    std::error_code error;
    for (std::filesystem::directory_iterator it(clustersDirectory(), error), end; !error && it != end;
         it.increment(error)) {
        const std::string directory = it->path().string();
        if (!checkClusterName(it->path().filename().string())) continue;
        auto spec = readSpec(directory);
        if (spec && spec->joined && !ClusterLock::holder(directory).held) out.push_back(std::move(*spec));
    }
    return out;
}

bool isAmong(const ClusterSpec& spec, const std::string& url) {
    const auto asked = base::Url::parseEndpoint(url);
    const auto isSame = [&](const std::string& one) {
        const auto known = base::Url::parseEndpoint(one);
        return known && known->sameAddress(*asked);
    };
    return asked && ((spec.joined && isSame(spec.joined->url)) ||
                     std::any_of(spec.nodes.begin(), spec.nodes.end(), [&](const NodeSpec& node) {
                         return std::any_of(node.clientUrls.begin(), node.clientUrls.end(), isSame);
                     }));
}

base::Text abandonedText(const ClusterSpec& spec) {
    std::string where = spec.joined ? spec.joined->url : std::string();
    for (const NodeSpec& node : spec.nodes)
        if (node.isForeign() && where.empty()) where = node.clientUrl();
    return {RAFTARIUM_TEXT("Join", "the learner {0} ({1}) is still a member of the cluster at {2}"),
            {spec.nodes.front().name, base::hexId(spec.nodes.front().id), where}};
}

}  // namespace raftarium::control
