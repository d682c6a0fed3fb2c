// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file creates a new cluster from a snapshot.
#pragma once

#include "cluster/control/controller.h"

#include <string>

namespace raftarium::control {

// Works like createCluster() followed by `raftariumctl snapshot restore` for each node. The cluster is created
// completely or not at all. This call blocks, and writes the snapshot once per node.
base::Result<ClusterSpec> createClusterFromSnapshot(const CreateOptions& options, const std::string& snapshot,
                                                    const std::string& nodeProgram = {});

}  // namespace raftarium::control
