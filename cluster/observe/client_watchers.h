// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function connects a named client's watch with the watcher that its node reports.
#pragma once

#include "cluster/observe/cluster_state.h"

namespace raftarium::observe {

// Returns null if the client is not watching, or its watcher is not found. Equal watches are paired in order.
const Watcher* watcherOf(const ClusterState& state, const ClientStatus& client);

}  // namespace raftarium::observe
