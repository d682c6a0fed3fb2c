// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function says what a full state proves about its node's process.
#pragma once

#include "cluster/observe/event.h"

namespace raftarium::observe {

inline ProcessState processAfter(const FullState& full, ProcessState before) {
    // A paused process sends nothing, so the state is from before the pause.
    if (before == ProcessState::paused) return before;
    // A state without facets only names a member that has not responded.
    if (before == ProcessState::unreachable && full.evidence.isEmpty()) return before;
    return ProcessState::running;
}

}  // namespace raftarium::observe
