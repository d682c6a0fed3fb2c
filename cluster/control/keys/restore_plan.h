// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions plan to bring old values back (see control/plan/write_plan.h), from a running cluster, from files, or
// from the history that outlived a compaction. If the files do not prove a value, the step lists the alternatives.
#pragma once

#include "cluster/control/plan/plan_sources.h"
#include "cluster/inspect/history/change_set.h"
#include "cluster/inspect/outcomes/offline_store.h"

namespace raftarium::keys {

struct RestoreSource {
    client::RangeReader range;
    std::int64_t compactRevision = 0;
    inspect::SharedHistory history{};                      // null if it has not been read
    std::shared_ptr<const inspect::OfflineStore> files{};  // null for a running cluster
};

struct RestoreQuery {
    std::vector<control::KeySet> keys;
    // If true, the keys that were deleted at `revision` or later get their last values, which needs the history.
    // Otherwise, all keys get their values as of `revision`, where 0 is the latest.
    bool deleted = false;
    std::int64_t revision = 0;
    bool removesNewKeys = false;  // also deletes the keys that the source did not have at `revision`
};

base::Result<control::WritePlan> planRestore(const RestoreSource& source, const RestoreQuery& query,
                                             const control::Progress& progress = {});

// Gives a copy's steps the doubts that the files have about their source keys.
base::Status addDoubtsOfCopy(control::WritePlan& plan, const inspect::OfflineStore& files,
                             const control::CopyRequest& request);
// Makes a plan depend on the user's consent if the files as a whole are in doubt.
void addStoreDoubts(control::WritePlan& plan, const inspect::OfflineStore& files);

// Plans to undo some changes. `selected` has ascending positions in `set.changes`. Unless the plan overwrites, it skips
// a key whose value is no longer that of revision B.
base::Result<control::WritePlan> planUndo(const inspect::ChangeSet& set, const std::vector<std::uint32_t>& selected,
                                          const control::Progress& progress = {});

}  // namespace raftarium::keys
