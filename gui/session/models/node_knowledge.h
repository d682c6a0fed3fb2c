// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say what a panel can know about a node, and which nodes it may send requests to.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/session/models/roster.h"

#include <vector>

namespace raftarium::gui {

// Returns whether some member runs elsewhere, which means that the cluster is joined or connected to.
bool isRemoteCluster(const Roster& roster);

// Returns whether the node has this facet or is sure to report it later. Before its first report, that is true only of
// a Raftarium node, whose empty state a panel can then show as "nothing yet" instead of "unknown".
bool providesFacet(const Roster& roster, const observe::ClusterState& state, observe::NodeId id, observe::Facet facet);

// Returns all endpoints, with an empty address for each member that is unreachable in `live`.
std::vector<Roster::Endpoint> endpointsToPoll(const Roster& roster, const observe::ClusterState& live);

}  // namespace raftarium::gui
