// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/temporary_cluster.h"

#include "cluster/control/spec/temporary_marker.h"

#include <atomic>
#include <unistd.h>

namespace raftarium::control {

base::Result<std::unique_ptr<TemporaryCluster>> TemporaryCluster::create(CreateOptions options,
                                                                         const std::string& nodeProgram,
                                                                         bool rewindable) {
    static std::atomic<int> count{0};
    options.name += "-" + std::to_string(::getpid() % 100'000 * 100 + count++ % 100);
    options.scripted = !rewindable;
    deleteAbandonedClusters();
    auto marker = createTemporaryCluster(options);
    if (!marker) return marker.error();
    std::unique_ptr<TemporaryCluster> out(new TemporaryCluster(options.name, std::move(*marker)));
    auto opened = openCluster(options.name, nodeProgram, rewindable);
    if (!opened) return opened.error();
    out->m_cluster = std::move(*opened);
    return base::Result<std::unique_ptr<TemporaryCluster>>(std::move(out));
}

TemporaryCluster::~TemporaryCluster() {
    stop();
    (void)destroyCluster(m_name);
}

void killNodes(Cluster& cluster) {
    for (const NodeStatus& node : cluster.status().nodes)
        if (node.process != observe::ProcessState::stopped) (void)cluster.apply(KillNode{node.spec.name});
}

void TemporaryCluster::stop() {
    if (!m_cluster) return;
    killNodes(*m_cluster);
    (void)m_cluster->apply(StopAll{});
    m_cluster.reset();
}

}  // namespace raftarium::control
