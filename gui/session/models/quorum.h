// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say what the nodes' states prove about a cluster's quorum.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::gui {

enum class QuorumState : std::uint8_t { unknown, present, absent };

// A quorum is present if a majority follows one leader. Members that cannot be seen from here count as following it,
// because etcd's leader steps down when it loses its quorum.
QuorumState quorumStateOf(const observe::ClusterState& state);

// Returns true for a remote cluster whose members respond, but are not listed.
bool lacksMemberList(const observe::ClusterState& state);

}  // namespace raftarium::gui
