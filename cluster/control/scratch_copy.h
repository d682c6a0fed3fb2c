// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScratchCopy is a copy of a running cluster to experiment on, which is deleted with the object. The copy of a
// rewindable cluster repeats the original's run, so it is exact. Any other copy has the original's disks and faults,
// and the same nodes are up, but whatever the nodes had only in memory is lost, as after a restart.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/supervisor/cluster_lock.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

class LiveFeed;
class LocalCluster;

class ScratchCopy {
public:
    struct Options {
        std::string name;
        std::string leader;  // this node starts the first election, so that it usually leads again; may be empty
        // A schedule holds every message and slows the timers down, so the copy gets this pace and no held links.
        std::optional<PacePreset> paceAfterSchedule;
        std::optional<base::Nanoseconds> stampNs;  // an exact copy can be of this earlier moment
    };

    // This process must supervise `original`, which must have a cluster clock. No node is started.
    static base::Result<std::unique_ptr<ScratchCopy>> create(Cluster& original, const Options& options);
    ~ScratchCopy();  // kills the nodes
    ScratchCopy(const ScratchCopy&) = delete;
    ScratchCopy& operator=(const ScratchCopy&) = delete;

    // An exact copy resumes by itself when it is opened under the name in the options, and is then paused.
    bool isExact() const { return m_exact; }
    // Injects the faults and starts the nodes of any other copy. `feed` must observe it.
    base::Status start(Cluster& copy, LiveFeed& feed);

private:
    ScratchCopy() = default;
    base::Status mark(const std::string& directory);
    base::Status copyRun(LocalCluster& original, const Options& options);
    base::Status copyDisks(LocalCluster& original, const Options& options);

    std::string m_name;                   // empty until the directory exists
    std::optional<ClusterLock> m_marker;  // see spec/temporary_marker.h
    bool m_exact = false;
    std::vector<Action> m_startActions, m_laterActions;  // the later ones need nodes that have reported their logs
};

}  // namespace raftarium::control
