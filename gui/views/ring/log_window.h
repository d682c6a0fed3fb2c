// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions choose the log entries that the stage shows next to the nodes, and count progress toward a quorum.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <optional>

namespace raftarium::gui {

// The visible log cells have the same indexes at every node. The window advances by half its width at a time, so new
// entries visibly fill empty cells.
struct LogWindow {
    std::uint64_t first = 1;
    std::uint64_t highest = 0;  // the highest last index of all nodes
};
LogWindow logWindow(const observe::ClusterState& state, int columns);

// For a candidate, this counts the votes or pre-votes. For a leader, it counts the acknowledgments of its newest entry,
// including its own. Once that entry is committed and one of those voters is down or cut off, it counts the voters that
// the leader can reach.
struct Quorum {
    enum class Counts { votes, preVotes, acks, reachable };
    int agreed = 0, voters = 0, needed = 0;
    Counts counts = Counts::acks;
};
// Uses the node's own configuration if it has reported one. In a joint configuration, the count switches to the old
// voters once the new voters have a quorum. `index` names another entry than the newest.
std::optional<Quorum> quorumOf(const observe::NodeState& node, const observe::ClusterState& state,
                               std::uint64_t index = 0);

}  // namespace raftarium::gui
