// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header provides the status line that the stage shows next to a node.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <QString>

namespace raftarium::gui {

// Returns the node's role and any notable condition, such as "Leader" or "Follower · slow disk". If `full` is false,
// space is tight and only the most important part is returned.
QString nodeStatusText(const observe::NodeState& node, const observe::ClusterState& state, bool full);

}  // namespace raftarium::gui
