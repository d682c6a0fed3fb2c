// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When the data of all members is deleted or replaced, a new cluster starts with the old names and IDs. This function
// detects such a reset, after which everything known about the old cluster is invalid.
#pragma once

#include "cluster/observe/action_names.h"
#include "cluster/observe/event.h"

namespace raftarium::observe {

inline bool isClusterReset(const Event& event) {
    const auto* const taken = std::get_if<ActionTaken>(&event.kind);
    if (taken == nullptr || taken->outcome != ActionOutcome::done) return false;
    const ActionKind kind = actionKindOf(*taken);
    return kind == ActionKind::switchRule || kind == ActionKind::restoreCluster ||
           (kind == ActionKind::wipeNode && decodeAction(*taken).targetsAllNodes);
}

}  // namespace raftarium::observe
