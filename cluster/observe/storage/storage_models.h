// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions pass events to the three storage models, and turn the models back into a full state.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

void reduceStorage(NodeState& node, const Event& event);
void addStorage(const NodeState& node, FullState& full);

}  // namespace raftarium::observe
