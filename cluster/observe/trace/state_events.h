// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header turns a cluster state back into events, so that a recording can start in the middle of another one.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/observe/flight.h"

#include <vector>

namespace raftarium::observe {

// Returns events just before `at` that rebuild `state` from nothing. They cover what a node reports in its full state,
// so vote tallies and client requests in progress are left out. Messages are not part of a cluster state, so the held
// ones are taken from `flights`.
std::vector<Event> eventsOf(const ClusterState& state, TimeNs at, const std::vector<Flight>& flights = {});

}  // namespace raftarium::observe
