// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HeadlessRun plays a lesson without a window, on a temporary cluster of real processes. It acts as the student: it
// answers each question, asks for each task's solution, and continues after each caption.
#pragma once

#include "cluster/teaching/lesson/observed_cluster.h"
#include "cluster/teaching/lesson/run.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::lesson {

struct HeadlessOptions {
    std::string nodeProgram;  // empty for the default of openCluster()
    // Chooses wrong answers, which must not affect anything but the score.
    bool wrongAnswers = false;
    control::PaceSpec pace{100, 1000, 0};  // etcd's pace is fast, but tolerates a busy machine
    // Pauses this long at each caption, question and task, as a class would. Captions must stay true meanwhile.
    std::int64_t pauseMs = 0;
    std::function<void(const Run& run)> onCaption;
    std::function<void(const std::string& line)> onCommand;
    // If a file is given, the run is recorded with its captions, at the lesson's own pace and with time to read.
    std::string recording{};
    double speed = 1;  // of the cluster clock; a lesson that uses etcd always runs on real time
};

class HeadlessRun {
public:
    static base::Result<std::unique_ptr<HeadlessRun>> start(const Lesson& lesson, HeadlessOptions options);
    ~HeadlessRun();

    // Waits briefly for events, updates the run, and executes at most one command. `onEvent` is called after each event
    // has been applied to state().
    void advance(const std::function<void(const observe::Event&)>& onEvent = {});
    // True if the lesson has ended, a step has failed, or a caption is no longer true.
    bool isOver() const;
    // Stops the cluster. The error says which step failed and why.
    base::Status finish();

    RunTime now() const { return m_cluster->now(); }
    const Run& run() const { return m_run; }
    const observe::ClusterState& state() const { return m_cluster->state(); }

private:
    class Pauses;

    HeadlessRun(const Lesson& lesson, HeadlessOptions options, std::unique_ptr<ObservedCluster> cluster,
                std::unique_ptr<ObservedCluster> beside);
    void actAsStudent();

    const HeadlessOptions m_options;
    const std::unique_ptr<ObservedCluster> m_cluster;
    const std::unique_ptr<ObservedCluster> m_beside;  // null unless the lesson shows etcd beside its cluster
    const std::unique_ptr<Pauses> m_pauses;
    Run m_run;
    std::string m_untrueCaption;  // the run's problem; Run::next() clears its own copy
};

// Plays the whole lesson and returns the answers.
base::Result<std::vector<Answer>> runHeadless(const Lesson& lesson, const HeadlessOptions& options);

}  // namespace raftarium::lesson
