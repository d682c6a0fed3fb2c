// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/initial_cluster.h"

#include "cluster/server/node/config/flag_values.h"

#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::node {

base::Status checkInitialCluster(const Config& config) {
    if (!config.discovery.empty())
        return wants(config.discovery +
                     ": discovery services and DNS discovery are not supported; start every member with the same "
                     "--initial-cluster NAME=URL,... instead");
    const auto own = std::find_if(config.initialCluster.begin(), config.initialCluster.end(),
                                  [&](const auto& member) { return member.first == config.name; });
    if (own == config.initialCluster.end())
        return wants("--initial-cluster has no member named \"" + config.name + "\" (this member's --name)");
    std::vector<std::string> listed = own->second;
    std::vector<std::string> advertised = config.initialAdvertisePeerUrls;
    std::sort(listed.begin(), listed.end());
    std::sort(advertised.begin(), advertised.end());
    if (listed == advertised) return {};
    return wants("--initial-cluster lists member \"" + config.name + "\" with the URLs " + absl::StrJoin(listed, ",") +
                 ", but --initial-advertise-peer-urls is " + absl::StrJoin(advertised, ","));
}

}  // namespace raftarium::node
