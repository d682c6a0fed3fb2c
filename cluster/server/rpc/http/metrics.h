// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The text of /metrics: etcd's names, types, labels and bucket bounds, so that its alerts and dashboards work. Names
// that only older or newer versions of etcd have are there, too. What is left out, and why, is in
// tests/server/rpc/test_metrics.cpp.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/call/call_figures.h"
#include "cluster/server/rpc/http/health.h"

#include <string>

namespace raftarium::rpc {

struct MetricsSources {
    node::Node& node;
    const node::Config& config;
    const HealthFigures& health;
    const CallFigures* calls = nullptr;  // null: no gRPC is served
};

// Any thread; it takes the reader gate for a moment, and reads /proc.
std::string renderMetrics(const MetricsSources& sources);

}  // namespace raftarium::rpc
