// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// compareWithCluster() turns a WritePlan into a preview, by reading its keys in the target cluster.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/plan/write_plan.h"
#include "cluster/control/progress.h"

namespace raftarium::control {

// Blocks. It reads neighboring keys as ranges, and scattered keys by name. A stale (serializable) read cannot make the
// plan overwrite a newer value, because the write compares the mod revision again.
base::Status compareWithCluster(WritePlan& plan, const client::ClientOptions& servers, bool serializable,
                                const Progress& progress = {});

}  // namespace raftarium::control
