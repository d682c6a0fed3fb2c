// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/headless_schedule.h"

#include <utility>

namespace raftarium::lesson {
namespace headless_schedule {
namespace {

control::LiveFeed::Observer observerFor(ScheduleExecutor& executor) {
    control::LiveFeed::Observer observer;
    observer.onEvents = [&executor](const std::vector<observe::Event>& events) { executor.noteEvents(events); };
    return observer;
}

}  // namespace
}  // namespace headless_schedule

HeadlessSchedule::HeadlessSchedule(std::unique_ptr<control::TemporaryCluster> own)
    : m_own(std::move(own)),
      m_executor(m_own->cluster()),
      m_feed(m_own->cluster(), headless_schedule::observerFor(m_executor)) {}

base::Result<std::unique_ptr<HeadlessSchedule>> HeadlessSchedule::start(const schedule::Schedule& schedule,
                                                                        const laboratory::PlayOptions& options,
                                                                        const std::string& nodeProgram) {
    auto own = control::TemporaryCluster::create(laboratory::clusterFor(schedule), nodeProgram);
    if (!own) return own.error();
    std::unique_ptr<HeadlessSchedule> headless(new HeadlessSchedule(std::move(*own)));
    if (auto begun = headless->m_executor.begin(schedule, options); !begun) return begun.error();
    return base::Result<std::unique_ptr<HeadlessSchedule>>(std::move(headless));
}

base::Result<PlayResult> playOnce(const schedule::Schedule& schedule, const laboratory::PlayOptions& options,
                                  const std::string& nodeProgram,
                                  const std::function<bool(const laboratory::StepReport&)>& onStep) {
    const auto headless = HeadlessSchedule::start(schedule, options, nodeProgram);
    if (!headless) return headless.error();
    PlayResult result;
    for (const schedule::Step& step : schedule.steps) {
        auto report = (*headless)->play(step);
        if (!report) return report.error();
        if (onStep && !onStep(*report)) return base::Error{base::Errc::aborted, "playback was stopped"};
        result.broken = report->broken;
        result.steps.push_back(std::move(*report));
    }
    return result;
}

}  // namespace raftarium::lesson
