// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions turn the members of a remote cluster into the nodes of a ClusterSpec.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/connect/member_table.h"
#include "cluster/control/spec/cluster_spec.h"

#include <vector>

namespace raftarium::control {

// Returns the members that are not ours. A member is named after its ID if its name is taken, or cannot be used on a
// command line.
std::vector<NodeSpec> foreignNodes(const std::vector<client::MemberInfo>& members, const std::vector<NodeSpec>& ours);

// Returns our nodes, then the remote members, up to kNodesMax. Known members keep their positions. A member's client
// URL is the one at which it has responded, so that no client sends a password to an address that was only advertised.
std::vector<NodeSpec> nodesWithMembers(const std::vector<NodeSpec>& before, const std::vector<RemoteMember>& members);

// Compares the ID, the name and the URLs.
bool isSameMember(const NodeSpec& a, const NodeSpec& b);

// Says why the member is unreachable, or why its state is unknown. The text is empty if there is nothing to say.
base::Text remarkOn(const RemoteMember& member);

}  // namespace raftarium::control
