// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunTime is the present moment for a lesson. People read and events arrive in real time, whereas the cluster's events
// and the lesson's timeouts follow the cluster clock.
#pragma once

#include "cluster/observe/event.h"

namespace raftarium::lesson {

struct RunTime {
    observe::TimeNs realNs = 0, clusterNs = 0;
    observe::TimeNs completeRealNs = 0;  // the observed state includes everything that happened up to this real time

    RunTime() = default;
    RunTime(observe::TimeNs real, observe::TimeNs cluster, observe::TimeNs completeReal)
        : realNs(real), clusterNs(cluster), completeRealNs(completeReal) {}
    // NOLINTNEXTLINE(google-explicit-constructor): one number is enough for a cluster on real time whose state does not
    // lag
    RunTime(observe::TimeNs both) : RunTime(both, both, both) {}
};

}  // namespace raftarium::lesson
