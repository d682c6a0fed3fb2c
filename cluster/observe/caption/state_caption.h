// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The resting caption says whether the cluster can commit, and which faults are in its way.

#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

// Unless areFaultsKnown(state), the caption only names the leader.
base::Text stateCaption(const ClusterState& state);

}  // namespace raftarium::observe
