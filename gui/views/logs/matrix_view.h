// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the picture of the logs says of one instant: who stands in which row, and how each log compares with the
// leader's.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/kit/canvas/stage_view.h"

#include <cstdint>
#include <vector>

namespace raftarium::gui {

struct IndexRange {
    std::uint64_t first = 1, last = 0;
    bool contains(std::uint64_t index) const { return index >= first && index <= last; }
};

struct MatrixRow {
    observe::NodeId id = 0;
    QString name;
    const observe::NodeState* node = nullptr;     // null: nothing is known of it yet
    const observe::Progress* progress = nullptr;  // the leader's view of it; null for the leader, and without one
    bool learner = false;
    std::uint64_t conflictFrom = 0;  // from here to its end the leader's log contradicts it; 0: nowhere
    QString shortName;               // fits its place in the layout
    bool namedLeader = false;        // see isNamedLeader()
    bool hasCommitted = false;       // agrees with the others up to the commit index
};

// Its pointers lead to its own copies of the members, so that it outlives the state that it was made from.
struct MatrixView {
    MatrixView() = default;
    MatrixView(MatrixView&&) = default;
    MatrixView& operator=(MatrixView&&) = default;

    std::vector<observe::NodeState> nodes;
    std::vector<ViewNode> names;  // including removed members, which entries may still mention
    std::vector<MatrixRow> rows;  // the leader, the other voters, the learners; each in the order of names
    const observe::NodeState* leader = nullptr;
    // Of all logs together. Where all are compacted, the last entry that is gone still has a column, to show it.
    std::uint64_t firstIndex = 1, lastIndex = 0;
    std::uint64_t foldedIndex = 0;  // its column represents all entries up to it; 0 if none are folded
    std::uint64_t commitIndex = 0;
    std::uint64_t term = 0;
    bool polled = false;  // see isPolledCluster()

    std::size_t learners() const;
    bool hasLogs() const;  // the entries of at least one node are known
    // The leader has the entry, or it is committed: a row without it lacks something.
    bool isWanted(std::uint64_t index) const {
        return index <= commitIndex || (leader && index <= leader->log.lastIndex);
    }
};
MatrixView matrixView(const observe::ClusterState& state, const std::vector<ViewNode>& members);

// The first entry of `node` that will be replaced: its term is not the one that `other` has there. If that is the
// leader, what lies behind its end is of an older term then; of any other member only what it knows to be committed
// counts. Looks no further back than what `node` has committed. 0: there is none.
std::uint64_t conflictOf(const observe::NodeState& node, const observe::NodeState& other, bool otherLeads);

// The last of the entries that the cluster wrote to start itself, as far as every visible log has committed them.
std::uint64_t lastBootstrapIndex(const MatrixView& view);
// Nodes write these entries whenever they start.
inline bool isStartupOperation(observe::OperationKind kind) {
    return kind == observe::OperationKind::publish || kind == observe::OperationKind::clusterVersion;
}

}  // namespace raftarium::gui
