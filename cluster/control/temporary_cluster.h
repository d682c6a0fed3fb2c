// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TemporaryCluster is a cluster that is supervised by this process and deleted with the object. It is used for headless
// lessons, schedules and exercises.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/supervisor/cluster_lock.h"

#include <memory>
#include <string>

namespace raftarium::control {

// Kills all nodes of a disposable cluster. A graceful stop would wait for a leadership transfer and for the disks.
void killNodes(Cluster& cluster);

class TemporaryCluster {
public:
    // A number is appended to the name, because other processes may create clusters concurrently. No node is started.
    static base::Result<std::unique_ptr<TemporaryCluster>> create(CreateOptions options, const std::string& nodeProgram,
                                                                  bool rewindable = false);
    ~TemporaryCluster();
    TemporaryCluster(const TemporaryCluster&) = delete;
    TemporaryCluster& operator=(const TemporaryCluster&) = delete;

    const std::string& name() const { return m_name; }
    const std::shared_ptr<Cluster>& cluster() const { return m_cluster; }  // null after stop()
    // Kills the nodes, which also aborts their pending requests.
    void stop();

private:
    TemporaryCluster(std::string name, ClusterLock marker) : m_name(std::move(name)), m_marker(std::move(marker)) {}

    const std::string m_name;
    const ClusterLock m_marker;  // see spec/temporary_marker.h
    std::shared_ptr<Cluster> m_cluster;
};

}  // namespace raftarium::control
