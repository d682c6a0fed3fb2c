// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"

namespace raftarium::node {

// For the first start of a new or joining member: --initial-cluster has this member, with the URLs it advertises.
base::Status checkInitialCluster(const Config& config);

}  // namespace raftarium::node
