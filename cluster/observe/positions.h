// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Positions says where a playhead can rest. A rewind repeats whole instants, so where a cluster can be continued, a
// frame shows all events of an instant or none of them. Elsewhere, every stamp is a position.
#pragma once

#include "cluster/observe/event.h"

#include <algorithm>

namespace raftarium::observe {

struct Positions {
    static constexpr TimeNs kInstantNs = 1000;  // as in lockstep

    TimeNs fromNs = 0, untilNs = -1;  // the first and the last instant that can be continued
    // When the nodes were started, or 0. A run is continued from there at the earliest, so it is the first position.
    TimeNs startedNs = 0;

    bool canContinue(TimeNs timeNs) const { return timeNs >= fromNs && instantOf(timeNs) <= untilNs; }
    // These return the first and the last stamp that belong to the same position as `timeNs`.
    TimeNs first(TimeNs timeNs) const {
        if (!canContinue(timeNs)) return timeNs;
        return instantOf(timeNs) <= startedNs ? fromNs : instantOf(timeNs);
    }
    TimeNs last(TimeNs timeNs) const {
        return canContinue(timeNs) ? instantOf(std::max(timeNs, startedNs)) + kInstantNs - 1 : timeNs;
    }

private:
    static TimeNs instantOf(TimeNs timeNs) { return timeNs - timeNs % kInstantNs; }
};

}  // namespace raftarium::observe
