// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who is in the cluster: through the API of the running members, then the processes, the spec and the data directories.
// One change at a time; calls block, from any thread.
#pragma once

#include "cluster/base/result.h"
#include "cluster/control/supervisor/member_changes.h"
#include "cluster/control/supervisor/mutex.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/processes.h"

#include <cstdint>
#include <functional>
#include <string>

namespace raftarium::control {

class Members {
public:
    // `changed`: the members that run are to be told of their links to a new one. All must outlive this.
    Members(NodeTable& table, Processes& processes, const NodeAccess& access, std::function<void()> changed)
        : m_table(table), m_processes(processes), m_changes(table, access), m_changed(std::move(changed)) {}

    base::Result<std::string> add(bool learner);  // its name
    base::Status promote(const std::string& node);
    base::Status remove(const std::string& node);
    base::Status update(const std::string& node, std::uint16_t peerPort);  // 0: a port that is free
    base::Status wipe(const std::string& node);                            // "*": all

    // As action.h has them: RestoreCluster, ForceNewCluster, DamageStore.
    base::Status restore(const std::string& snapshot);
    base::Status forceNew(const std::string& node);
    base::Status damage(const std::string& node, const std::string& key);

    // Copies the data of all nodes while they stand still (action.h: Checkpoint).
    base::Status checkpoint(const std::string& name);

private:
    base::Status leave(const NodeEntry& node);
    base::Status rejoin(std::size_t index);
    base::Status wipeAll();
    // The nodes there are now become the first members of a new cluster.
    static void makeFirstMembers(ClusterSpec& spec);
    base::Status standStill(std::vector<std::string>& paused);

    NodeTable& m_table;
    Processes& m_processes;
    const MemberChanges m_changes;
    const std::function<void()> m_changed;
    Mutex m_mutex;  // one change at a time
};

}  // namespace raftarium::control
