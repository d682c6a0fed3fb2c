// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProcessMonitor watches the nodes' processes for actions that nodes do not report: being paused or resumed by a
// signal, and being defragmented. It polls the operating system and creates the events that grading needs.
#pragma once

#include "cluster/common/clock/cluster_clock.h"
#include "cluster/control/spec/cluster_spec.h"
#include "cluster/observe/cluster_state.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace raftarium::exercise {

class ProcessMonitor {
public:
    // Nodes that are already paused in `start` are not reported.
    ProcessMonitor(const control::ClusterSpec& spec, const observe::ClusterState& start, clock::ClockPtr clock);

    // Takes every event of the cluster.
    void add(const observe::Event& event);
    // Returns an ActionTaken event, with `by` set to kByOtherProgram, for each action since the last call. add() must
    // have had all events up to `completeNs`.
    std::vector<observe::Event> poll(const observe::ClusterState& state, observe::TimeNs completeNs);
    bool isUndecided() const;  // a store has been replaced, and the events that may explain that are still to come

private:
    struct Process {
        bool paused = false;
        std::uint64_t storeInode = 0;
        observe::TimeNs storeReplacedNs = 0;  // 0 unless a replacement is waiting to be reported
    };

    void checkStore(const observe::NodeState& node, Process& process) const;
    bool hasInstalledSnapshot(observe::NodeId node) const;

    const std::string m_directory;
    const clock::ClockPtr m_clock;
    std::map<int, Process> m_processes;  // by process ID
    std::map<observe::NodeId, observe::TimeNs>
        m_snapshotNs;  // the real time at which each node last received a snapshot
};

}  // namespace raftarium::exercise
