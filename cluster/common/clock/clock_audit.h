// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These audits check the supervisor's changes to a shared clock. They are not always on, because any process that maps
// the clock file can write to it.
#pragma once

#include "cluster/common/base/audit.h"
#include "cluster/common/clock/clock_file.h"

#include <string>

namespace raftarium::clock {

// Time never goes back.
inline base::Status auditHop(Nanoseconds fromNs, Nanoseconds toNs) {
    if (toNs >= fromNs) return {};
    return base::brokenInvariant("the cluster time goes back by " + std::to_string(fromNs - toNs) + " ns");
}

// Nor does it go back when the speed or the limit changes at `realNs`. Only a hop advances a paused clock.
inline base::Status auditClockChange(const ClockState& before, const ClockState& after, Nanoseconds realNs) {
    if (!before.running && after.timeAt(realNs) > before.timeAt(realNs))
        return base::brokenInvariant("the cluster time advances during a pause");
    return auditHop(before.timeAt(realNs), after.timeAt(realNs));
}

// Each stamp follows the last one, so a stamp can be used twice only if that is lowered. Only a rewind may do so.
inline base::Status auditLastStamp(Nanoseconds fromNs, Nanoseconds toNs, bool isRewinding) {
    if (toNs >= fromNs || isRewinding) return {};
    return base::brokenInvariant("the stamps after " + std::to_string(toNs) + " ns would be used twice");
}

}  // namespace raftarium::clock
