// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/opening/restored_cluster.h"

#include "cluster/control/supervisor/store_tool.h"

namespace raftarium::gui {

base::Result<control::ClusterSpec> createFromSnapshot(const control::CreateOptions& options,
                                                      const std::string& snapshot) {
    auto spec = control::createCluster(options);
    if (!spec) return spec;
    const base::Status restored = control::restoreStores({}, *spec, snapshot);
    if (restored) return spec;
    (void)control::destroyCluster(spec->name);
    return restored.error();
}

}  // namespace raftarium::gui
