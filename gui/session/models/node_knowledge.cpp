// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/node_knowledge.h"

#include "cluster/common/base/api_error.h"

#include <algorithm>

namespace raftarium::gui {

bool isRemoteCluster(const Roster& roster) {
    return std::ranges::any_of(roster.endpoints(), [](const Roster::Endpoint& one) { return !one.can().localProcess; });
}

bool providesFacet(const Roster& roster, const observe::ClusterState& state, observe::NodeId id, observe::Facet facet) {
    const observe::NodeState* node = state.node(id);
    if (node && !node->evidence.isEmpty()) return node->has(facet);
    if (node && node->process == observe::ProcessState::unreachable) return false;
    return roster.capabilitiesOf(roster.nameOf(id)).storeInternals;
}

std::vector<Roster::Endpoint> endpointsToPoll(const Roster& roster, const observe::ClusterState& live) {
    std::vector<Roster::Endpoint> endpoints = roster.endpoints();
    for (Roster::Endpoint& endpoint : endpoints) {
        const observe::NodeState* node = live.node(endpoint.id);
        if (node && node->process == observe::ProcessState::unreachable) endpoint.address.clear();
    }
    return endpoints;
}

}  // namespace raftarium::gui
