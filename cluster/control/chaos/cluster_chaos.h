// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function plans chaos for the nodes of a cluster, using only the faults that each node supports.
#pragma once

#include "cluster/control/chaos/chaos_plan.h"
#include "cluster/control/cluster_status.h"

#include <vector>

namespace raftarium::control {

// Works like planChaos(), but a node without disk faults, such as etcd, gets slow links instead of a slow disk.
std::vector<ChaosAct> planClusterChaos(const ClusterStatus& cluster, const ChaosOptions& options);

}  // namespace raftarium::control
