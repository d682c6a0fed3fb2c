// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which part of the logs stands beside the nodes, and how many agree.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <optional>

namespace raftarium::gui {

// The log cells that are visible: the same indexes at every node. They move on by half a strip at a time, so that new
// entries are seen to fill free places.
struct LogWindow {
    std::uint64_t first = 1;
    std::uint64_t highest = 0;  // any node's last index
};
LogWindow logWindow(const observe::ClusterState& state, int columns);

// Who agrees so far: with a leader, that its newest entry is on disk; with a candidate, that it leads.
struct Quorum {
    int agreed = 0, voters = 0, needed = 0;
};
// Among the voters that the node itself knows, where it tells them. In a joint configuration: among the old ones,
// once the new ones agree.
std::optional<Quorum> quorumOf(const observe::NodeState& node, const observe::Configuration& ofCluster);

}  // namespace raftarium::gui
