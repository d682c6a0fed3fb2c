// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A cluster that is supervised here, and deleted with this object: for a rehearsal, a play or an exercise.
#pragma once

#include "cluster/control/controller.h"

#include <memory>
#include <string>

namespace raftarium::control {

// For a cluster whose data nobody needs. Asked to end, a leader would first look for a successor, and a member wait for
// its disk.
void killNodes(Cluster& cluster);

class TemporaryCluster {
public:
    // Its name gets a number, since others may do the same meanwhile. No node is started.
    static base::Result<std::unique_ptr<TemporaryCluster>> create(CreateOptions options,
                                                                  const std::string& nodeProgram);
    ~TemporaryCluster();
    TemporaryCluster(const TemporaryCluster&) = delete;
    TemporaryCluster& operator=(const TemporaryCluster&) = delete;

    const std::string& name() const { return m_name; }
    const std::shared_ptr<Cluster>& cluster() const { return m_cluster; }  // null after stop()
    // Kills the nodes, which ends the calls that wait at them.
    void stop();

private:
    explicit TemporaryCluster(std::string name) : m_name(std::move(name)) {}

    const std::string m_name;
    std::shared_ptr<Cluster> m_cluster;
};

}  // namespace raftarium::control
