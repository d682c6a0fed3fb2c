// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The cluster of a lesson, a puzzle or an exercise is marked as temporary, and its creator holds the marker's lock. The
// kernel releases that lock however the creator exits, so the next program can delete what a crash has left.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/supervisor/cluster_lock.h"

#include <optional>
#include <string>

namespace raftarium::control {

base::Result<ClusterLock> markTemporary(const std::string& clusterDirectory);
// Like createCluster(), but the cluster never exists without its marker.
base::Result<ClusterLock> createTemporaryCluster(const CreateOptions& options);
// Deletes the temporary clusters whose markers are not locked. One that is still running is left for the next call.
// Returns the error for the cluster `name`, if that one could not be deleted.
std::optional<base::Error> deleteAbandonedClusters(const std::string& name = {});

}  // namespace raftarium::control
