// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// checkEtcdUpgrade() rejects a change of a cluster's etcd program after which the nodes would not start.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

namespace raftarium::tools {

// `version` is that of the new program. The cluster must have an etcd node.
base::Status checkEtcdUpgrade(const control::ClusterSpec& cluster, const std::string& version);

}  // namespace raftarium::tools
