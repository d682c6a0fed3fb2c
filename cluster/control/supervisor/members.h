// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Members changes the cluster's membership, and keeps the processes, the spec and the data directories in step with it.
// Calls block, run one at a time, and are thread-safe. In a rewindable cluster, the first five run as SteppedTasks.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/supervisor/member_changes.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/processes.h"

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

namespace raftarium::control {

class Members {
public:
    // `changed` is called when the running members need link settings for a new member. All references must outlive
    // this object.
    Members(NodeTable& table, Processes& processes, const NodeAccess& access, std::function<void()> changed)
        : m_table(table), m_processes(processes), m_changes(table, access), m_changed(std::move(changed)) {}

    base::Result<std::string> add(bool learner);  // returns the new node's name
    base::Status promote(const std::string& node);
    base::Status remove(const std::string& node);
    base::Status update(const std::string& node, std::uint16_t peerPort);  // 0 picks a free port
    base::Status wipe(const std::string& node);                            // "*" wipes all nodes

    // See RestoreCluster, ForceNewCluster and DamageStore in action.h.
    base::Status restore(const std::string& snapshot);
    base::Status forceNew(const std::string& node);
    base::Status damage(const std::string& node, const std::string& key);

    // Copies the data of all nodes while they are paused (see Checkpoint in action.h).
    base::Status checkpoint(const std::string& name);
    // Calls `read` while no node changes its files. It fails afterward if somebody started or resumed a node meanwhile.
    base::Status whileStill(const std::function<base::Status(const ClusterSpec&)>& read);

private:
    std::unique_lock<std::mutex> awaitEarlierChanges();
    std::unique_lock<std::mutex> lockForChange();
    base::Status awaitExit(const std::string& name);
    base::Status leave(const NodeEntry& node);
    base::Status rejoin(std::size_t index);
    base::Status wipeAll();
    // Makes the current nodes the initial members of a new cluster.
    static void makeFirstMembers(ClusterSpec& spec);
    base::Status pauseAll(std::vector<std::string>& paused);

    NodeTable& m_table;
    Processes& m_processes;
    const MemberChanges m_changes;
    const std::function<void()> m_changed;
    std::mutex m_mutex;  // serializes changes
};

}  // namespace raftarium::control
