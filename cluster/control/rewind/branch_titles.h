// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BranchTitles says how each branch differs from the run that replaced it, and how the current run differs from each
// branch. The titles are not stored. They come from the runs' milestones, for which a branch's recording is read at
// most once. It is thread-safe.
#pragma once

#include "cluster/control/rewind/past.h"

#include <map>
#include <memory>
#include <mutex>

namespace raftarium::control {

class MilestoneLog;

class BranchTitles {
public:
    void addBranch(int number, std::shared_ptr<const MilestoneLog> milestones);  // spares reading its recording
    // Sets the differences of all branches. `current` is null if there is no current run.
    void describe(Past& past, const MilestoneLog* current);

private:
    std::mutex m_mutex;
    std::map<int, std::shared_ptr<const MilestoneLog>> m_branches;  // a supervisor never uses a number twice
};

}  // namespace raftarium::control
