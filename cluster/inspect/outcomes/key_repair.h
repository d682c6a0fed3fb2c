// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// repairKeys() is the last resort for a store that a log cannot be replayed on exactly. It gives each key the value of
// its last write in the log, at a new revision, if the store does not have that value already.
#pragma once

#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/wal/log_chain.h"

namespace raftarium::inspect {

struct KeyRepairs {
    std::uint64_t keys = 0;
    std::uint64_t assumed = 0;  // of those, the keys whose last write was a compare-and-swap that probably succeeded
};

// The chain must reach at least as far as the store.
base::Result<KeyRepairs> repairKeys(ReplayedStore& store, const LogChain& chain, const ProgressCallback& progress);

}  // namespace raftarium::inspect
