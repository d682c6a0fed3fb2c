// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/snapshot_cluster.h"

#include "cluster/control/supervisor/store_tool.h"

namespace raftarium::control {

base::Result<ClusterSpec> createClusterFromSnapshot(const CreateOptions& options, const std::string& snapshot,
                                                    const std::string& nodeProgram) {
    auto spec = createCluster(options);
    if (!spec) return spec;
    const base::Status restored = restoreStores(nodeProgram, *spec, snapshot);
    if (restored) return spec;
    (void)destroyCluster(spec->name);
    return restored.error();
}

}  // namespace raftarium::control
