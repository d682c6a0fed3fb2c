// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

// These functions write the first disks of a cluster that starts from given logs.
namespace raftarium::control {

// Writes the disks of all nodes. The spec must be in its file, and no node may have data.
base::Status writeGivenDisks(const std::string& nodeProgram, const ClusterSpec& spec);

// Returns the nodes that are down in the given state, but only once for each writeGivenDisks().
std::vector<std::string> takeNodesToKill(const ClusterSpec& spec);

// No entry adds the first members, so a node that joins later gets them from another node's disk. This does nothing
// for a node that has data, and for an ordinary cluster.
base::Status copyFirstMembership(const ClusterSpec& spec, const NodeSpec& node);

// Returns true if the nodes are still those for which logs were given.
bool hasGivenNodes(const ClusterSpec& spec);

}  // namespace raftarium::control
