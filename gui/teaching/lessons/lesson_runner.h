// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonRunner takes one lesson through its steps on a live cluster. It runs the commands on a worker thread, awaits
// the first leader, and replays earlier steps when a lesson is resumed. It is used on the GUI thread.
#pragma once

#include "cluster/teaching/lesson/run.h"

#include <QObject>
#include <QThreadPool>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

class CommandQueue;
class Session;

class LessonRunner : public QObject {
    Q_OBJECT

public:
    // The steps before `resumeStep` (from 0) are replayed with `savedAnswers`. `worker` must have a single thread, and
    // must outlive the runner.
    LessonRunner(lesson::Lesson source, std::size_t resumeStep, std::vector<lesson::Answer> savedAnswers,
                 QThreadPool& worker);
    ~LessonRunner() override;

    control::CreateOptions clusterOptions() const;
    base::Status connectToCluster(Session& session, const Session* beside);  // `beside` may be null
    bool connected() const { return m_performer != nullptr; }

    // Shows the current state to the run (see Run::update), and starts the next command if one is due.
    void update(const observe::ClusterState& state, lesson::RunTime now, const observe::ClusterState* beside);
    // No command starts while the cluster is paused, unless the lesson has paused it or the user steps it.
    void setClusterPaused(bool paused, const clock::ClusterClock& clock);
    bool busy() const { return m_commandsRunning > 0; }
    // While resuming, does what the student did at the current step.
    void replayStep();

    lesson::Run& run() { return m_run; }
    const lesson::Run& run() const { return m_run; }
    // The setup is everything that happens before the lesson has any text to show.
    bool settingUp() const { return m_settingUp; }
    bool resuming() const { return m_resumeStep > 0; }
    std::size_t step() const;                     // while resuming, the step to resume at
    std::vector<lesson::Answer> answers() const;  // including saved ones that have not been replayed yet

signals:
    void commandFinished();

private:
    // The first election runs at the classroom pace, whose staggered timeouts make the same node win in every run.
    enum class Startup : std::uint8_t { electing, busy, done };

    using OnFinished = std::function<void(const lesson::CommandResult&)>;

    bool showsText() const;
    void awaitFirstLeader(const observe::ClusterState& state, observe::TimeNs nowNs);
    void setPace(const control::PaceSpec& pace);
    void perform(lesson::Command command, OnFinished onFinished);
    void execute(lesson::Command command, OnFinished onFinished);

    lesson::Run m_run;
    std::size_t m_resumeStep = 0;
    const std::vector<lesson::Answer> m_savedAnswers;
    QThreadPool& m_worker;
    CommandQueue* m_queue = nullptr;  // of the session
    std::shared_ptr<lesson::CommandExecutor> m_performer;
    std::shared_ptr<lesson::CommandExecutor> m_besidePerformer;  // null unless etcd runs beside the cluster
    Startup m_startup = Startup::done;
    observe::TimeNs m_startedNs = 0;
    observe::TimeNs m_settledNs = 0;  // the first step waits until then
    std::optional<observe::TimeNs> m_pausedAtNs;
    int m_commandsRunning = 0;
    bool m_settingUp = true, m_mayStartCommand = true, m_stoppedClock = false;
};

}  // namespace raftarium::gui
