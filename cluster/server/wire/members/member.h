// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These structs describe the members of a cluster, as the log, the snapshots and the store record them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace raftarium::wire {

struct Member {
    std::uint64_t id = 0;
    std::string name;  // empty until it has published itself
    std::vector<std::string> peerUrls;
    std::vector<std::string> clientUrls;
    bool learner = false;

    friend bool operator==(const Member&, const Member&) = default;
};

// The cluster as one member knows it.
struct Membership {
    std::uint64_t clusterId = 0;
    std::map<std::uint64_t, Member> members;
    std::set<std::uint64_t> removed;
    std::string clusterVersion;   // "3.5.0"; empty = not decided
    std::string downgradeTarget;  // "3.5.0" while the cluster is on its way down to it; empty: it is not
};

}  // namespace raftarium::wire
