// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions say what became of a log entry, according to the nodes' telemetry. The clients' rows, the stage's
// cards and the WAL workspace all ask them, so they cannot disagree. inspect/wal/record_fate.h adds what files show.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/cluster_state.h"

#include <optional>

namespace raftarium::observe {

// An entry that can no longer commit is superseded while `holder` still has it, and overwritten afterward. Without a
// holder, any node counts. Returns nothing if the entry is older than the logs that the nodes have reported.
std::optional<EntryFate> fateOf(const ClusterState& state, std::uint64_t index, std::uint64_t term, NodeId holder = 0);

base::Text fateText(EntryFate fate);  // a sentence without its period

}  // namespace raftarium::observe
