// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PlayOptions controls how a schedule is played.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/teaching/schedule/schedule.h"

#include <cstdint>

namespace raftarium::laboratory {

inline constexpr std::int64_t kWatchedMessageMs = 1200;  // slow enough for a viewer to follow

struct PlayOptions {
    bool withRule = false;            // enables the rule, so that nothing is violated
    std::int64_t messageMs = 0;       // how long each message is in flight
    std::int64_t timeoutMs = 60'000;  // how long to wait for a step to settle
};

// Returns the options for a cluster whose members lack the schedule's rule, with a name such as
// "without-one-vote-a-term".
control::CreateOptions clusterFor(const schedule::Schedule& schedule);

}  // namespace raftarium::laboratory
