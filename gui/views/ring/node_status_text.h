// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function describes a node's role and condition in a few words, such as "Follower · timeout 4.2 s".
#pragma once

#include "cluster/observe/cluster_state.h"

#include <QString>

#include <vector>

namespace raftarium::gui {

// Returns at least one wording, longest first. `detailed` adds routine details, such as the election timeout.
std::vector<QString> nodeStatusTexts(const observe::NodeState& node, const observe::ClusterState& state, bool detailed);

}  // namespace raftarium::gui
