// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These predicates say how much is known about a node, so that all views draw the same distinctions.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <algorithm>

namespace raftarium::gui {

// The node does not respond to us. It may well be running.
inline bool isUnreachable(const observe::NodeState* node) {
    return node && node->process == observe::ProcessState::unreachable;
}

// The node's state is current, as opposed to remembered.
inline bool isCurrent(const observe::NodeState* node) { return node && node->known && !isUnreachable(node); }

inline bool hasFacet(const observe::NodeState* node, observe::Facet facet) { return node && node->has(facet); }

// Only the node's Status is known, or it has never responded to a Status request.
inline bool isPolled(const observe::NodeState* node) {
    return node && !node->has(observe::Facet::messages) && (node->has(observe::Facet::role) || isUnreachable(node));
}

// The cluster is only connected to as a client, so no messages and no log entries are visible.
inline bool isPolledCluster(const observe::ClusterState& state) {
    return !state.has(observe::Facet::messages) &&
           std::any_of(state.nodes.begin(), state.nodes.end(), [](const auto& node) { return isPolled(&node.second); });
}

// The node's state is inferred or polled, which is the case for etcd.
inline bool runsEtcd(const observe::NodeState* node) {
    return node && !node->evidence.isEmpty() && !node->evidence.isAllReported();
}

// The other nodes name this node as their leader, although nothing current is known from the node itself.
inline bool isNamedLeader(const observe::NodeState* node, const observe::ClusterState& state) {
    return node && node->id == state.leader && !isCurrent(node) &&
           (isUnreachable(node) || node->process == observe::ProcessState::running);
}

// Status does not tell a candidate from a follower that has lost its leader.
inline bool isLeaderless(const observe::NodeState* node) {
    return isPolled(node) && isCurrent(node) && node->role == observe::Role::follower && node->leader == 0;
}

}  // namespace raftarium::gui
