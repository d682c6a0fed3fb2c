// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file creates a new cluster from a snapshot.
#pragma once

#include "cluster/control/controller.h"

#include <functional>
#include <string>

namespace raftarium::control {

// Works like createCluster() followed by `raftariumctl snapshot restore` for each node. The cluster is created
// completely or not at all. This call blocks, and writes the snapshot once per node.
base::Result<ClusterSpec> createClusterFromSnapshot(const CreateOptions& options, const std::string& snapshot,
                                                    const std::string& nodeProgram = {});

// Works like createClusterFromSnapshot() for a snapshot that does not exist yet. `write` receives the path of a
// temporary file, which is removed afterward.
using SnapshotWriter = std::function<base::Status(const std::string& path)>;
base::Result<ClusterSpec> createClusterFromWriter(const CreateOptions& options, const SnapshotWriter& write,
                                                  const std::string& nodeProgram = {});

}  // namespace raftarium::control
