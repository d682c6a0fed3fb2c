// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreModel records, for one node, which revisions each key has.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

struct StoreModel {
    friend bool operator==(const StoreModel&, const StoreModel&) = default;
};

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceStoreModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addStoreModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
