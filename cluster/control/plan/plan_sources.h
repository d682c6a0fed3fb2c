// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions list the keys that a WritePlan wants to write. They block, and only read.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/key_set.h"
#include "cluster/control/client/paged_range.h"
#include "cluster/control/plan/write_plan.h"
#include "cluster/control/progress.h"

namespace raftarium::control {

// Returns a reader with a connection of its own. A serializable read needs no quorum, but may be stale.
client::RangeReader clusterReader(const client::ClientOptions& servers, bool serializable);

// Visits the keys of the sets in key order, all as of one revision (0 for the latest). `progress` gets the number of
// keys so far, and a total of 0.
base::Status visitKeys(const client::RangeReader& source, const std::vector<KeySet>& sets, client::RangeOptions options,
                       const client::KeyVisitor& visit, const Progress& progress = {});

// Reads a key file (key_file.h). A key whose value the file doubts is `undecided`.
base::Result<WritePlan> planImport(const std::string& file);

// Adds a note if the plan's prefix also matches longer names, as /app matches /apple.
void noteNeighbors(WritePlan& plan, const std::string& prefix);

struct CopyRequest {
    std::string from, to;         // each key's `from` is replaced with `to`
    bool prefix = false;          // they are prefixes instead of whole keys
    bool move = false;            // deletes each source key in the transaction that writes its copy
    std::vector<KeySet> only{};   // a selection of the keys with the prefix; empty for all
    std::int64_t revision = 0;    // of the source; 0 for the latest, which a move requires
    bool toOtherCluster = false;  // see cluster_identity.h
};
// Fails if there is no such key. Within one cluster, it also fails if a target is itself a source, because repeating
// an interrupted run would then move that key twice.
base::Result<WritePlan> planCopy(const client::RangeReader& source, const CopyRequest& request,
                                 const Progress& progress = {});

// Plans to give the keys the values that they had in `source` at a revision (0 for the latest).
base::Result<WritePlan> planRestore(const client::RangeReader& source, const std::vector<KeySet>& sets,
                                    std::int64_t revision, const Progress& progress = {});
// Also plans to delete the other keys of the sets, which makes the plan an undo of everything since its revision.
base::Status planRemovals(WritePlan& plan, const client::RangeReader& target, const std::vector<KeySet>& sets,
                          const Progress& progress = {});

base::Error previewCanceled();

}  // namespace raftarium::control
