// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header turns a cluster state back into events, so that a recording can start in the middle of another one.
#pragma once

#include "cluster/observe/cluster_state.h"

#include <vector>

namespace raftarium::observe {

// Returns events just before `at` that rebuild `state` from nothing. They cover what a node reports in its full state,
// so vote tallies and client requests in progress are left out.
std::vector<Event> eventsOf(const ClusterState& state, TimeNs at);

}  // namespace raftarium::observe
