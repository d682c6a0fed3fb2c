// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Adds the per-peer metrics to the output of /metrics.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/http/metric_families.h"

namespace raftarium::rpc {

void addPeerMetrics(MetricFamilies& out, node::Node& node);

}  // namespace raftarium::rpc
