// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to the messages of a link. Its sender and its receiver each have faults of their own for it, and either
// end is enough: one of them may be silent.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <map>
#include <span>
#include <utility>
#include <vector>

namespace raftarium::observe {

LinkFaults faultsOf(const ClusterState& state, NodeId from, NodeId to);
inline bool isCut(const ClusterState& state, NodeId from, NodeId to) { return faultsOf(state, from, to).cut; }

// Only links with a fault, by sender and receiver.
using Links = std::map<std::pair<NodeId, NodeId>, LinkFaults>;
Links linksOf(const ClusterState& state);

// Returns the sides of a partition, as positions in `ids`. No link between two sides works in either direction.
std::vector<std::vector<std::size_t>> groupsOf(const ClusterState& state, std::span<const NodeId> ids);

}  // namespace raftarium::observe
