// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchModel records, for one node, what its watchers have been sent.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

struct WatchModel {
    friend bool operator==(const WatchModel&, const WatchModel&) = default;
};

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceWatchModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addWatchModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
