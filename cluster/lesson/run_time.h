// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunTime is the present moment for a lesson. People read and events arrive in real time, whereas the cluster's events
// and the lesson's timeouts follow the cluster clock.
#pragma once

#include "cluster/observe/event.h"

namespace raftarium::lesson {

struct RunTime {
    observe::TimeNs realNs = 0, clusterNs = 0;

    RunTime() = default;
    RunTime(observe::TimeNs real, observe::TimeNs cluster) : realNs(real), clusterNs(cluster) {}
    // NOLINTNEXTLINE(google-explicit-constructor): one number is enough for a cluster on real time
    RunTime(observe::TimeNs both) : realNs(both), clusterNs(both) {}
};

}  // namespace raftarium::lesson
