// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function converts a member's known state into the FullState that the member would send to a new subscriber.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

FullState fullStateOf(const NodeState& node);

}  // namespace raftarium::observe
