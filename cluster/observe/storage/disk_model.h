// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiskModel records, for one node, which records its WAL ends with.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

struct DiskModel {
    friend bool operator==(const DiskModel&, const DiskModel&) = default;
};

// Called for each of the node's events, after the rest of `node` has been updated.
void reduceDiskModel(NodeState& node, const Event& event);
// Adds the model to the full state that opens an excerpt of a recording.
void addDiskModel(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
