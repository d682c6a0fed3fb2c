// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say what a restart after kill -9 does with each of a node's log entries.
#pragma once

#include "cluster/observe/storage/disk_model.h"

namespace raftarium::observe {

enum class RestartVerdict : std::uint8_t {
    unknown,
    skipped,   // the backend already has its effect
    replayed,  // applied again from the WAL
    kept,      // back in the log, but not applied until a leader says that it is committed
    lost,      // never passed to write(); another node may have a copy
};

// What the node would find if it were killed now. A replay stops at the commit index of the last written HardState,
// which is usually behind the node's own, because a new commit index alone is not worth a write. The result is unset if
// the node has not reported its WAL and its backend.
std::optional<WalReplay> predictedReplay(const NodeState& node);

RestartVerdict restartVerdict(const WalReplay& replay, std::uint64_t index);

// Whether a later record replaces the entry at `position`. Reading an entry discards all others from its index on.
bool isOverwritten(const std::vector<DiskRecord>& records, std::size_t position);

}  // namespace raftarium::observe
