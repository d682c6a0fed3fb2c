// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/attempt.h"

#include "cluster/base/clock.h"
#include "cluster/lesson/observed_cluster.h"

#include <cstdio>

namespace raftarium::exercise {
namespace {

using lesson::ObservedCluster;
using lesson::Run;

bool isEnded(const ObservedCluster& cluster, const AttemptOptions& options) {
    return cluster.stopped() || (options.givesUp && options.givesUp());
}

base::Status play(const Exercise& exercise, Steps steps, ObservedCluster& cluster, const AttemptOptions& options) {
    lesson::Lesson script;
    script.name = exercise.name;
    script.steps = std::move(steps);
    Run run(std::move(script));
    while (run.phase() != Run::Phase::ended) {
        if (run.phase() == Run::Phase::failed) return base::Error{base::Errc::aborted, run.problem()};
        if (isEnded(cluster, options)) return base::Error{base::Errc::aborted, "the exercise was ended"};
        cluster.look();
        run.look(cluster.state(), base::SystemClock().monotonicNow());
        if (const auto deed = run.take()) run.performed(cluster.perform(*deed));
    }
    return {};
}

// Nobody watches the preparation, so it has etcd's pace. It begins when all follow one leader.
base::Status prepare(const Exercise& exercise, ObservedCluster& cluster, const AttemptOptions& options) {
    Steps steps(1);
    steps.front().wait = *lesson::Expression::parse("calm and running == members");
    steps.insert(steps.end(), exercise.preparation.begin(), exercise.preparation.end());
    if (options.script == nullptr)
        steps.emplace_back().deeds.emplace_back().line =
            std::string("pace ") + control::paceName(exercise.cluster.pace);
    return play(exercise, std::move(steps), cluster, options);
}

void awaitStudent(const Exercise& exercise, ObservedCluster& cluster, observe::TimeNs beganNs,
                  const AttemptOptions& options) {
    Grader grader(exercise, cluster.state(), beganNs);
    if (options.onBegun) options.onBegun(cluster.spec(), grader);
    for (std::size_t told = 0; !grader.decided() && !isEnded(cluster, options);) {
        cluster.look([&](const observe::Event& event) {
            if (event.atNs > beganNs) grader.add(event, cluster.state());
        });
        for (; told < grader.reached(); ++told)
            if (options.onReached) options.onReached(grader.filled(exercise.goals[told].text));
    }
}

}  // namespace

base::Result<Grade> attempt(const Exercise& exercise, const AttemptOptions& options) {
    auto begun =
        ObservedCluster::start({exercise.cluster, options.nodeProgram, control::paceOf(control::PacePreset::etcd),
                                options.recording, exercise.title.en});
    if (!begun) return begun.error();
    ObservedCluster& cluster = **begun;
    if (auto prepared = prepare(exercise, cluster, options); !prepared) {
        std::remove(options.recording.c_str());  // nothing of a student is in it
        return prepared.error();
    }
    const Seal seal{exercise.name,
                    exercise.fingerprint,
                    options.student,
                    base::SystemClock().monotonicNow(),
                    options.script != nullptr,
                    {}};
    if (options.script == nullptr)
        awaitStudent(exercise, cluster, seal.beganNs, options);
    else if (auto played = play(exercise, *options.script, cluster, options); !played)
        return played.error();
    if (auto ended = cluster.end(); !ended) return ended.error();
    if (auto sealed = addSeal(options.recording, seal); !sealed) return sealed.error();
    return gradeRecording(options.recording, {&exercise, {}, seal.scripted});
}

}  // namespace raftarium::exercise
