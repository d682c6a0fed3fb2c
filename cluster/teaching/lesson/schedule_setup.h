// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function brings a cluster into a schedule's initial state: either with a leader whose log is fully replicated
// and committed, or before the first election. From then on, no message is delivered and no timer fires by itself.
#pragma once

#include "cluster/teaching/laboratory/play_options.h"
#include "cluster/teaching/laboratory/step_report.h"
#include "cluster/teaching/lesson/schedule_cluster.h"

namespace raftarium::lesson {

// Wipes and restarts the nodes. `reporter` receives the events of the new ones.
base::Status setUpSchedule(ScheduleCluster& cluster, const schedule::Schedule& schedule,
                           const laboratory::PlayOptions& options, laboratory::StepReporter& reporter);

}  // namespace raftarium::lesson
