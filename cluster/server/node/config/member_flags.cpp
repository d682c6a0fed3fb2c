// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag_groups.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <limits>

namespace raftarium::node {
namespace {

using C = Config;
using S = const std::string;
constexpr int kLearnersMax = 1000;

base::Status setName(C& config, S& value) {
    if (value.empty()) return wants("must not be empty");
    config.name = value;
    return {};
}

base::Status setInitialCluster(C& config, S& value) {
    std::vector<std::pair<std::string, std::vector<std::string>>> cluster;
    for (const std::string& item : splitList(value)) {
        const std::size_t equals = item.find('=');
        if (equals == std::string::npos || equals == 0)
            return wants("must be a comma-separated list of NAME=URL pairs");
        const std::string name(absl::StripAsciiWhitespace(item.substr(0, equals)));
        const std::string url = withSchemeInLowerCase(std::string(absl::StripAsciiWhitespace(item.substr(equals + 1))));
        if (auto status = checkUrl(url, UrlUse::peers); !status) return status;
        const auto known = std::find_if(cluster.begin(), cluster.end(), [&](const auto& m) { return m.first == name; });
        if (known == cluster.end())
            cluster.emplace_back(name, std::vector<std::string>{url});
        else
            known->second.push_back(url);
    }
    config.initialCluster = std::move(cluster);
    return {};
}

base::Status setInitialState(C& config, S& value) {
    std::string state;
    if (auto status = setOneOf(state, value, {"new", "existing"}); !status) return status;
    config.initialClusterExisting = state == "existing";
    return {};
}

base::Status setDiscovery(C& config, const char* flag, S& value) {
    if (!value.empty()) config.discovery = std::string("--") + flag + "=" + value;
    return {};
}

// A member started in place of a proxy would form its own cluster, and writes to it would never reach the real one.
base::Status refuseProxy(C&, S& value) {
    if (value.empty() || value == "off") return {};
    return wants(
        "proxy mode is not supported; connect clients directly to the members, or put a TCP proxy in front of them");
}

std::vector<Flag> identityFlags() {
    const char* group = "Member";
    return {
        {"config-file", group,
         "YAML or JSON configuration file; if set, all other flags and environment variables are ignored", false,
         [](C&, S&) { return base::Status(); }},
        {"feature-gates", group,
         "feature gates, as comma-separated NAME=true or NAME=false pairs; each gate also has an equivalent "
         "command-line flag",
         false, [](C&, S&) { return base::Status(); }},
        {"name", group, "name of this member; must match a name in --initial-cluster", false, setName},
        {"data-dir", group, "path to the data directory (default: NAME.etcd)", false,
         [](C& c, S& v) { return setPath(c.dataDir, v); }},
        {"wal-dir", group, "path to the write-ahead log directory (default: inside the data directory)", false,
         [](C& c, S& v) { return setPath(c.walDir, v); }},
        {"heartbeat-interval", group, "heartbeat interval in milliseconds (default: 100)", false,
         [](C& c, S& v) { return setNumber(c.heartbeatMs, v, 1, 10'000); }},
        {"election-timeout", group,
         "election timeout in milliseconds; must be at least 5 times the heartbeat interval and at most 50000 "
         "(default: 1000)",
         false, [](C& c, S& v) { return setNumber(c.electionMs, v, 1, std::numeric_limits<std::int64_t>::max()); }},
        {"initial-election-tick-advance", group,
         "skip most of the first election timeout if no leader is known (default: true)", true,
         [](C& c, S& v) { return setBoolean(c.initialElectionTickAdvance, v); }},
        {"listen-peer-urls", group, "URLs to listen on for peer traffic (default: http://localhost:2380)", false,
         [](C& c, S& v) { return setUrls(c.listenPeerUrls, v, UrlUse::listenForPeers); }},
        {"listen-client-urls", group,
         "URLs to listen on for client traffic; the URL scheme must be http, https, unix or unixs (default: "
         "http://localhost:2379)",
         false, [](C& c, S& v) { return setUrls(c.listenClientUrls, v, UrlUse::listenForClients); }},
    };
}

std::vector<Flag> clusterFlags() {
    const char* group = "Clustering";
    return {
        {"initial-advertise-peer-urls", group,
         "peer URLs to advertise to the other members (default: http://localhost:2380)", false,
         [](C& c, S& v) { return setUrls(c.initialAdvertisePeerUrls, v, UrlUse::peers); }},
        {"advertise-client-urls", group,
         "URLs to advertise to clients; the URL scheme must be http, https, unix or unixs (default: "
         "http://localhost:2379)",
         false, [](C& c, S& v) { return setUrls(c.advertiseClientUrls, v, UrlUse::clients); }},
        {"initial-cluster", group, "initial members of the cluster, as comma-separated NAME=URL pairs", false,
         setInitialCluster},
        {"initial-cluster-state", group,
         "initial cluster state; use 'new' for a new cluster or 'existing' if this member was added to a running "
         "cluster",
         false, setInitialState},
        {"initial-cluster-token", group,
         "token that makes the cluster ID and member IDs unique (default: etcd-cluster)", false,
         [](C& c, S& v) { return setPath(c.initialClusterToken, v); }},
        {"discovery", group, "not supported: use --initial-cluster", false,
         [](C& c, S& v) { return setDiscovery(c, "discovery", v); }},
        {"discovery-srv", group, "not supported: use --initial-cluster", false,
         [](C& c, S& v) { return setDiscovery(c, "discovery-srv", v); }},
        {"discovery-endpoints", group, "not supported: use --initial-cluster", false,
         [](C& c, S& v) { return setDiscovery(c, "discovery-endpoints", v); }},
        {"proxy", group, "proxy mode; only 'off' is supported (default: off)", false, refuseProxy},
        {"strict-reconfig-check", group, "reject membership changes that would cause quorum loss (default: true)", true,
         [](C& c, S& v) { return setBoolean(c.strictReconfigCheck, v); }},
        {"max-learners", group, "maximum number of learners; use the same value on all members (default: 1)", false,
         [](C& c, S& v) { return setNumber(c.maxLearners, v, 0, kLearnersMax); }, FlagNames{.experimental = true}},
        {"pre-vote", group, "run a PreVote round before each election (default: true)", true,
         [](C& c, S& v) { return setBoolean(c.preVote, v); }},
    };
}

}  // namespace

std::vector<Flag> memberFlags() {
    std::vector<Flag> flags = identityFlags();
    for (Flag& flag : clusterFlags()) flags.push_back(std::move(flag));
    return flags;
}

}  // namespace raftarium::node
