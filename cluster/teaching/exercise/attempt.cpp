// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/attempt.h"

#include "cluster/common/base/clock.h"
#include "cluster/teaching/exercise/key_refresher.h"
#include "cluster/teaching/exercise/process_monitor.h"
#include "cluster/teaching/lesson/observed_cluster.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <thread>

namespace raftarium::exercise {
namespace {

using lesson::ObservedCluster;
using lesson::Run;

// A window that follows the attempt gets this long to notice that it has finished, before the nodes are killed.
constexpr observe::TimeNs kFinishNoticeNs = 500 * base::kMillisecond;
constexpr std::chrono::milliseconds kStopPollInterval{50};

observe::TimeNs realNs() { return base::SystemClock().monotonicNow(); }

bool isInterrupted(const ObservedCluster& cluster, const AttemptOptions& options) {
    return cluster.stopped() || (options.stopRequested && options.stopRequested());
}

base::Status play(const Exercise& exercise, Steps steps, ObservedCluster& cluster, const AttemptOptions& options) {
    lesson::Lesson script;
    script.name = exercise.name;
    script.steps = std::move(steps);
    Run run(std::move(script));
    run.useRealTimeForTimeouts();
    KeyRefresher keys(exercise);
    while (run.phase() != Run::Phase::ended) {
        if (run.phase() == Run::Phase::failed) return base::Error{base::Errc::aborted, run.problem()};
        if (isInterrupted(cluster, options)) return base::Error{base::Errc::aborted, "the exercise was interrupted"};
        keys.poll(cluster, realNs());
        cluster.poll();
        run.update(cluster.state(), cluster.now());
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
    cluster.catchUp();
    return {};
}

base::Result<Grade> sealAndGrade(const Exercise& exercise, ObservedCluster& cluster, const Seal& seal,
                                 const AttemptOptions& options) {
    const base::Status complete = cluster.flushRecording();
    if (auto finished = cluster.finishRecording(); !finished) return finished.error();
    if (auto sealed = sealInPlace(options.recording, seal); !sealed) return sealed.error();
    if (!complete) return complete.error();
    return gradeRecording({options.recording, {}}, {&exercise, {}, seal.scripted});
}

base::Status prepareOrDiscard(const Exercise& exercise, ObservedCluster& cluster, const AttemptOptions& options) {
    auto prepared = prepare(exercise, cluster, options);
    if (!prepared) std::remove(options.recording.c_str());  // it contains none of the student's work
    return prepared;
}

Seal sealOf(const Exercise& exercise, const AttemptOptions& options, observe::TimeNs startNs) {
    return {exercise.name, exercise.fingerprint,      options.student,
            startNs,       options.script != nullptr, exercise.goalsDigest};
}

base::Result<Grade> runScript(const Exercise& exercise, ObservedCluster& cluster, const AttemptOptions& options) {
    if (auto prepared = prepareOrDiscard(exercise, cluster, options); !prepared) return prepared.error();
    const Seal seal = sealOf(exercise, options, cluster.clock()->stamp());
    if (auto played = play(exercise, *options.script, cluster, options); !played) return played.error();
    return sealAndGrade(exercise, cluster, seal, options);
}

// StudentAttempt follows a student who works on the cluster from outside, and reports the progress.
class StudentAttempt {
public:
    StudentAttempt(const Exercise& exercise, ObservedCluster& cluster, const AttemptOptions& options, ProgressFile file)
        : m_exercise(exercise), m_cluster(cluster), m_options(options), m_file(std::move(file)) {
        std::error_code ignored;
        m_progress.cluster = cluster.spec().name;
        m_progress.recording = std::filesystem::absolute(options.recording, ignored);
        m_progress.seal = sealOf(exercise, options, 0);
        m_progress.title = exercise.title;
    }

    base::Result<Grade> run() {
        report();
        if (auto prepared = prepareOrDiscard(m_exercise, m_cluster, m_options); !prepared) {
            m_file.discard();
            return prepared.error();
        }
        m_progress.seal.startNs = m_cluster.clock()->stamp();
        {
            const std::jthread submissions([this](const std::stop_token& stop) { serveSubmissions(stop); });
            awaitResult();
        }
        m_progress.endNs = m_cluster.clock()->latest();
        auto grade = sealAndGrade(m_exercise, m_cluster, m_progress.seal, m_options);
        if (!grade) return grade;
        m_progress.phase = Progress::Phase::finished;
        report(grade->goals);
        const observe::TimeNs noticedNs = realNs() + kFinishNoticeNs;
        while (m_options.keepCluster ? !isInterrupted(m_cluster, m_options) : realNs() < noticedNs)
            std::this_thread::sleep_for(kStopPollInterval);
        return grade;
    }

private:
    void serveSubmissions(const std::stop_token& stop) {
        for (; !stop.stop_requested(); std::this_thread::sleep_for(kStopPollInterval))
            m_file.serveFlushRequests([this] { return m_cluster.flushRecording().ok(); });
    }

    void report(std::vector<GoalResult> goals = {}) {
        m_progress.goals = std::move(goals);
        for (GoalResult& goal : m_progress.goals) goal.diagnostics.clear();
        (void)m_file.write(m_progress);  // the attempt itself does not depend on the file
        if (m_options.onProgress) m_options.onProgress(m_progress);
    }

    void announceStart(const Grader& grader) {
        m_progress.phase = Progress::Phase::working;
        m_progress.task = grader.fillIn(m_exercise.task);
        for (const LocalizedText& hint : m_exercise.hints) m_progress.hints.push_back(grader.fillIn(hint));
        m_progress.forbidden = m_exercise.forbidden;
        report(grader.results(m_cluster.state()));
        if (m_options.onStarted) m_options.onStarted(m_cluster.spec(), grader);
    }

    void awaitResult() {
        const observe::TimeNs startNs = m_progress.seal.startNs;
        Grader grader(m_exercise, m_cluster.state(), startNs);
        std::optional<ProcessMonitor> monitor;
        if (std::any_of(m_exercise.forbidden.begin(), m_exercise.forbidden.end(), [](const std::string& verb) {
                return verb == "pause" || verb == "resume" || verb == "defragment";
            }))
            monitor.emplace(m_cluster.spec(), m_cluster.state(), m_cluster.clock());
        KeyRefresher keys(m_exercise);
        announceStart(grader);
        std::size_t announced = 0, reported = 0;
        const auto add = [&](const observe::Event& event) {
            if (monitor) monitor->add(event);
            if (event.atNs > startNs) grader.add(event, m_cluster.state());
        };
        while (!isInterrupted(m_cluster, m_options)) {
            keys.poll(m_cluster, realNs());
            m_cluster.poll(add);
            if (monitor) {
                for (const observe::Event& event : monitor->poll(m_cluster.state(), m_cluster.completeNs())) {
                    if (control::Recording* const recording = m_cluster.recording()) recording->add(event);
                    grader.add(event, m_cluster.state());
                }
            }
            for (; announced < grader.reached(); ++announced)
                if (m_options.onReached) m_options.onReached(grader.fillIn(m_exercise.goals[announced].text));
            if (std::exchange(reported, grader.reached()) != grader.reached())
                report(grader.results(m_cluster.state()));
            if (grader.isFinal(m_cluster.completeNs()) && !(monitor && monitor->isUndecided())) break;
        }
        if (isInterrupted(m_cluster, m_options)) m_cluster.catchUp(add);
        m_progress.violation = grader.violation();
    }

    const Exercise& m_exercise;
    ObservedCluster& m_cluster;
    const AttemptOptions& m_options;
    const ProgressFile m_file;
    Progress m_progress;
};

}  // namespace

base::Result<Grade> attempt(const Exercise& exercise, const AttemptOptions& options) {
    auto started =
        ObservedCluster::start({exercise.cluster, options.nodeProgram, control::paceOf(control::PacePreset::etcd),
                                options.recording, exercise.title.en});
    if (!started) return started.error();
    ObservedCluster& cluster = **started;
    if (options.script != nullptr) return runScript(exercise, cluster, options);
    auto file = ProgressFile::create(cluster.spec().name);
    if (!file) return file.error();
    return StudentAttempt(exercise, cluster, options, std::move(*file)).run();
}

std::string unusedRecordingPath(const std::string& stem) {
    std::string path = stem + ".raftrace";
    std::error_code error;
    for (int number = 2; std::filesystem::exists(path, error); ++number)
        path = absl::StrCat(stem, "-", number, ".raftrace");
    return path;
}

}  // namespace raftarium::exercise
