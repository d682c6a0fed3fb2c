// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Each kind of action declares here how a rewind repeats it. A new kind does not compile until it has done so.
#pragma once

#include "cluster/control/action/action.h"

namespace raftarium::control {

enum class Replay : std::uint8_t {
    input,         // it is recorded, and performed again at the same instant
    memberChange,  // the same, but it then continues as time passes (member_tasks.h)
    requests,      // it reaches the nodes as clients' requests, which are recorded there
    readsDisks,    // it changes nothing, but needs idle nodes
    nothing,       // it changes only how fast the time passes
    replacesData,  // it cannot be repeated, and neither can the next one
    stopsCluster,
};

Replay replayOf(const Action& action);

// A saved run may contain no other actions, so it can name no file.
inline bool isRunInput(const Action& action) {
    const Replay replay = replayOf(action);
    return replay == Replay::input || replay == Replay::memberChange;
}

}  // namespace raftarium::control
