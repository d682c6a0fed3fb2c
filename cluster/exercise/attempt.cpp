// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/attempt.h"

#include "cluster/base/clock.h"
#include "cluster/exercise/process_monitor.h"
#include "cluster/lesson/observed_cluster.h"

#include <algorithm>
#include <cstdio>

namespace raftarium::exercise {
namespace {

using lesson::ObservedCluster;
using lesson::Run;

// The observed state lags behind the cluster by less than this (control/feed/event_order.cpp).
constexpr observe::TimeNs kObservationLagNs = 250 * base::kMillisecond;

observe::TimeNs monotonicNs() { return base::SystemClock().monotonicNow(); }

bool isInterrupted(const ObservedCluster& cluster, const AttemptOptions& options) {
    return cluster.stopped() || (options.stopRequested && options.stopRequested());
}

base::Status play(const Exercise& exercise, Steps steps, ObservedCluster& cluster, const AttemptOptions& options) {
    lesson::Lesson script;
    script.name = exercise.name;
    script.steps = std::move(steps);
    Run run(std::move(script));
    while (run.phase() != Run::Phase::ended) {
        if (run.phase() == Run::Phase::failed) return base::Error{base::Errc::aborted, run.problem()};
        if (isInterrupted(cluster, options)) return base::Error{base::Errc::aborted, "the exercise was interrupted"};
        cluster.poll();
        run.update(cluster.state(), monotonicNs());
        if (const auto command = run.takeCommand()) run.finishCommand(cluster.execute(*command));
    }
    return {};
}

// Nobody watches the preparation, so it runs at etcd's pace. It starts once all nodes follow one leader.
base::Status prepare(const Exercise& exercise, ObservedCluster& cluster, const AttemptOptions& options) {
    Steps steps(1);
    steps.front().wait = *lesson::Expression::parse("calm and running == members");
    steps.insert(steps.end(), exercise.preparation.begin(), exercise.preparation.end());
    if (options.script != nullptr) return play(exercise, std::move(steps), cluster, options);
    steps.emplace_back().commands = {
        *lesson::Command::parse(std::string("pace ") + control::paceName(exercise.cluster.pace))};
    if (auto played = play(exercise, std::move(steps), cluster, options); !played) return played;
    // Let the state catch up, or the last effects of the preparation would be attributed to the student.
    for (const observe::TimeNs untilNs = monotonicNs() + kObservationLagNs; monotonicNs() < untilNs;) cluster.poll();
    return {};
}

void awaitStudent(const Exercise& exercise, ObservedCluster& cluster, observe::TimeNs startNs,
                  const AttemptOptions& options) {
    Grader grader(exercise, cluster.state(), startNs);
    std::optional<ProcessMonitor> monitor;
    if (std::any_of(exercise.forbidden.begin(), exercise.forbidden.end(), [](const std::string& verb) {
            return verb == "pause" || verb == "resume" || verb == "defragment";
        }))
        monitor.emplace(cluster.spec(), cluster.state());
    if (options.onStarted) options.onStarted(cluster.spec(), grader);
    std::size_t announced = 0;
    while (!isInterrupted(cluster, options)) {
        const observe::TimeNs nowNs = monotonicNs();
        if (monitor) {
            for (const observe::Event& event : monitor->poll(cluster.state(), nowNs)) {
                if (control::Recording* const recording = cluster.recording()) recording->add(event);
                grader.add(event, cluster.state());
            }
        }
        cluster.poll([&](const observe::Event& event) {
            if (monitor) monitor->add(event);
            if (event.atNs > startNs) grader.add(event, cluster.state());
        });
        for (; announced < grader.reached(); ++announced)
            if (options.onReached) options.onReached(grader.fillIn(exercise.goals[announced].text));
        if (grader.isFinal(nowNs - kObservationLagNs)) return;
    }
}

}  // namespace

base::Result<Grade> attempt(const Exercise& exercise, const AttemptOptions& options) {
    auto started =
        ObservedCluster::start({exercise.cluster, options.nodeProgram, control::paceOf(control::PacePreset::etcd),
                                options.recording, exercise.title.en});
    if (!started) return started.error();
    ObservedCluster& cluster = **started;
    if (auto prepared = prepare(exercise, cluster, options); !prepared) {
        std::remove(options.recording.c_str());  // it contains none of the student's work
        return prepared.error();
    }
    const bool scripted = options.script != nullptr;
    const Seal seal{exercise.name, exercise.fingerprint, options.student, monotonicNs(),
                    scripted,      exercise.goalsDigest};
    if (!scripted)
        awaitStudent(exercise, cluster, seal.startNs, options);
    else if (auto played = play(exercise, *options.script, cluster, options); !played)
        return played.error();
    if (auto ended = cluster.end(); !ended) return ended.error();
    if (auto sealed = addSeal(options.recording, seal); !sealed) return sealed.error();
    return gradeRecording({options.recording, {}}, {&exercise, {}, scripted});
}

}  // namespace raftarium::exercise
