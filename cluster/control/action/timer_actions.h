// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions build the actions that control the election timers of all nodes. On the command line and in JSON,
// such an action is a link fault whose destination is "timers". Only this header depends on that spelling.
#pragma once

#include "cluster/control/action/action.h"

#include <string_view>

namespace raftarium::control {

inline constexpr const char* kTimersTarget = "timers";

// Returns true if the destination of a link fault means a node's timers instead of another node.
inline bool targetsTimers(std::string_view to) { return to == kTimersTarget; }

// While its timers are held, a node starts no election, does not step down, and lets no write time out.
inline Action holdTimers(bool hold) { return HoldLink{"*", kTimersTarget, false, hold}; }

// Staggered timers keep the election timeouts of the nodes apart. Turning this on also releases held timers.
inline Action staggerTimers(bool stagger) {
    if (stagger) return HealLink{"*", kTimersTarget, false};
    return DelayLink{"*", kTimersTarget, 0, 0, false};
}

}  // namespace raftarium::control
