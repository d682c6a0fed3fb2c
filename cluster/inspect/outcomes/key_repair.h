// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// repairKeys() is the last resort for a store that a log cannot be replayed on exactly. It asks a LogModel which states
// each key can have at the end of the log. It gives the key the most likely one, at a new revision, and records the
// others as doubts.
#pragma once

#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/outcomes/key_doubts.h"
#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/write_log.h"
#include "cluster/inspect/wal/log_chain.h"

namespace raftarium::inspect {

struct RepairOptions {
    bool followsGap = false;   // the log is newer than the store; otherwise, the store has reached the log's end
    bool isComplete = false;   // the store has reached the log's end without losing a row
    bool changesStore = true;  // if false, only the doubts are recorded
};

struct KeyRepairs {
    std::uint64_t keys = 0;
    std::uint64_t unknownLeases = 0;  // that keys need, but whose grant is not in the files
    bool knowsUsers = true;
    Known authEnabled = Known::maybe;  // at the end of the log
};

// Adds to `repairs`, so that several stretches of a log can be repaired in order.
base::Status repairKeys(ReplayedStore& store, const LogChain& chain, const RepairOptions& options, KeyDoubts& doubts,
                        KeyRepairs& repairs, const ProgressCallback& progress);

}  // namespace raftarium::inspect
