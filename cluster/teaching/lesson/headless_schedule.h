// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HeadlessSchedule plays a schedule on a temporary cluster, without a window.
#pragma once

#include "cluster/control/feed/live_feed.h"
#include "cluster/control/temporary_cluster.h"
#include "cluster/teaching/lesson/schedule_executor.h"

#include <functional>

namespace raftarium::lesson {

class HeadlessSchedule {
public:
    // Returns once the cluster is in the schedule's initial state.
    static base::Result<std::unique_ptr<HeadlessSchedule>> start(const schedule::Schedule& schedule,
                                                                 const laboratory::PlayOptions& options,
                                                                 const std::string& nodeProgram);
    base::Result<laboratory::StepReport> play(const schedule::Step& step) { return m_executor.play(step); }

private:
    explicit HeadlessSchedule(std::unique_ptr<control::TemporaryCluster> own);

    const std::unique_ptr<control::TemporaryCluster> m_own;  // first, because the others must let go of it
    ScheduleExecutor m_executor;
    control::LiveFeed m_feed;
};

struct PlayResult {
    std::vector<laboratory::StepReport> steps;
    observe::MaybeViolation broken;
};
// Plays all steps. It calls `onStep` after each, and stops if that returns false.
base::Result<PlayResult> playOnce(const schedule::Schedule& schedule, const laboratory::PlayOptions& options,
                                  const std::string& nodeProgram = {},
                                  const std::function<bool(const laboratory::StepReport&)>& onStep = {});

}  // namespace raftarium::lesson
