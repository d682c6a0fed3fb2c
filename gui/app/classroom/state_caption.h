// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The resting caption says whether the cluster can commit, and which faults are in its way.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <QString>

namespace raftarium::gui {

// Requires observe::areFaultsKnown(state).
QString stateCaption(const observe::ClusterState& state);

}  // namespace raftarium::gui
