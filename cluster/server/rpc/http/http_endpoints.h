// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a member answers over HTTP, without the JSON gateway: /health, /livez, /readyz, /version, /metrics and
// /debug/vars. Listeners for metrics alone have the first three and /metrics, as in etcd.
#pragma once

#include "cluster/server/rpc/call/work_thread.h"
#include "cluster/server/rpc/http/health.h"
#include "cluster/server/rpc/http/metrics.h"

namespace raftarium::rpc {

// What GET /version answers: the version that this member has for whoever asks, and the cluster's.
std::string versionJson(const node::Node& node, const base::MinorVersion& level);

class HttpEndpoints {
public:
    // All must outlive it, and it the edge. `calls` may be null.
    HttpEndpoints(node::Node& node, const node::Config& config, const CallFigures* calls)
        : m_node(node),
          m_config(config),
          m_health(node, config.apiLevel >= base::kEtcdLevel),
          m_metrics{node, config, m_health.figures(), calls} {}

    void addClientRoutes(HttpRoutes& routes);   // before the edge starts
    void addMetricsRoutes(HttpRoutes& routes);  // likewise
    // Ends the thread that writes /metrics.
    void stop() { m_work.stop(); }

private:
    void addBoth(HttpRoutes& routes);
    std::string debugVariables() const;

    node::Node& m_node;
    const node::Config& m_config;
    HealthEndpoints m_health;
    MetricsSources m_metrics;
    WorkThread m_work;
};

}  // namespace raftarium::rpc
