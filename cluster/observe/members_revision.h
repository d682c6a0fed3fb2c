// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds the revision of the store that a cluster's current members have.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <algorithm>
#include <cstdint>

namespace raftarium::observe {

// ClusterState::revision never goes down, but --force-new-cluster loses the writes that only the removed nodes had.
inline std::int64_t revisionOfMembers(const ClusterState& state) {
    std::int64_t ofMembers = 0;
    std::int64_t ofRemoved = 0;
    for (const auto& [id, node] : state.nodes) {
        std::int64_t& newest = node.left ? ofRemoved : ofMembers;
        newest = std::max(newest, node.revision);
    }
    return ofMembers > 0 && ofRemoved >= state.revision ? ofMembers : state.revision;
}

}  // namespace raftarium::observe
