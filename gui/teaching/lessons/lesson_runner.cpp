// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/lesson_runner.h"

#include "cluster/control/spec/pace.h"
#include "gui/session/models/session.h"

#include <QMetaObject>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr const char* kFirstLeader = "n1";

// Returns the condition if the lesson starts by silently waiting for a calm cluster, and null otherwise.
const lesson::Expression* initialCalmCondition(const lesson::Lesson& source) {
    if (!source.cluster.logs.empty()) return nullptr;  // its first election is part of the lesson
    const lesson::Step& step = source.steps.front();
    if (!step.first.empty() || !step.ask.empty() || !step.task.empty() || step.view.timers) return nullptr;
    const lesson::Expression* const wait = step.wait ? &*step.wait : nullptr;
    const lesson::Expression* const condition = step.commands.empty() ? wait : step.commands.front().until();
    return condition && condition->text() == "calm" ? condition : nullptr;
}

// A schedule sets its own pace, and etcd cannot change its pace while it runs.
bool canChangePace(const lesson::Lesson& source) { return source.played.empty() && !source.usesEtcd(); }

// A link delay staggers the election timeouts, so the same nodes win as at the classroom pace.
control::PaceSpec replayPaceOf(const lesson::Lesson& source) {
    constexpr std::int64_t kLinkDelayMs = 10;
    control::PaceSpec pace = control::paceOf(control::PacePreset::etcd);
    if (source.cluster.pace == control::PacePreset::classroom) pace.linkDelayMs = kLinkDelayMs;
    return pace;
}

}  // namespace

LessonRunner::LessonRunner(lesson::Lesson source, std::size_t resumeStep, std::vector<lesson::Answer> savedAnswers,
                           QThreadPool& worker)
    : m_run(std::move(source)), m_resumeStep(resumeStep), m_savedAnswers(std::move(savedAnswers)), m_worker(worker) {
    m_run.setFastForward(resuming());
    const lesson::Lesson& opened = m_run.lesson();
    if (canChangePace(opened) && initialCalmCondition(opened)) m_startup = Startup::electing;
}

// The performer's destructor may wait for requests that only end with the cluster, so it runs on the worker.
LessonRunner::~LessonRunner() {
    if (m_performer) m_performer->schedules().release();
    m_worker.start([performer = std::move(m_performer), beside = std::move(m_besidePerformer)]() mutable {
        performer.reset();
        beside.reset();
    });
}

control::CreateOptions LessonRunner::clusterOptions() const {
    control::CreateOptions options = m_run.lesson().cluster;
    if (m_startup == Startup::electing)
        options.pace = control::PacePreset::classroom;
    else if (resuming() && canChangePace(m_run.lesson()) && !m_run.lesson().rewindable)
        options.pace = control::PacePreset::etcd;
    return options;
}

base::Status LessonRunner::connectToCluster(Session& session, const Session* beside) {
    auto cluster = control::joinCluster(session.clusterName().toStdString());
    if (!cluster) return cluster.error();
    if (beside != nullptr) {
        auto second = control::joinCluster(beside->clusterName().toStdString());
        if (!second) return second.error();
        m_besidePerformer = std::make_shared<lesson::CommandExecutor>(std::move(*second));
    }
    m_queue = &session.actions()->queue();
    m_performer = std::make_shared<lesson::CommandExecutor>(std::move(*cluster), lesson::CommandExecutor::kRetryForMs,
                                                            session.actions()->sharedCluster());
    connect(&session, &Session::eventsArriving, this,
            [this](const std::vector<observe::Event>& events) { m_performer->schedules().noteEvents(events); });
    return {};
}

void LessonRunner::update(const observe::ClusterState& state, lesson::RunTime now,
                          const observe::ClusterState* beside) {
    if (m_startup == Startup::electing) awaitFirstLeader(state, now.clusterNs);
    if (m_startup != Startup::done || now.clusterNs < m_settledNs) return;
    m_run.update(state, now, beside);
    if (showsText()) m_settingUp = false;
    if (resuming() && (m_run.step() >= m_resumeStep || m_run.phase() == lesson::Run::Phase::failed)) {
        m_resumeStep = 0;
        m_run.setFastForward(false);
        if (canChangePace(m_run.lesson())) setPace(control::paceOf(m_run.lesson().cluster.pace));
    }
    auto command = m_mayStartCommand ? m_run.takeCommand() : std::nullopt;
    if (!command) return;
    if (command->action<control::StopClock>() || command->action<control::StepClock>()) m_stoppedClock = true;
    if (command->action<control::RunClock>()) m_stoppedClock = false;
    perform(std::move(*command), [this](const lesson::CommandResult& outcome) { m_run.finishCommand(outcome); });
}

void LessonRunner::setClusterPaused(bool paused, const clock::ClusterClock& clock) {
    // The clock runs on for a moment after a pause is requested, which is not a step.
    const bool hasStopped = paused && (m_pausedAtNs || clock.isPaused());
    const observe::TimeNs timerNs = clock.timerNow();
    const bool stepped = m_pausedAtNs && *m_pausedAtNs != timerNs;
    m_pausedAtNs = hasStopped ? std::optional(timerNs) : std::nullopt;
    // A student may complete a task during a pause, and its caption may need a command to read its targets.
    m_mayStartCommand = !paused || stepped || m_stoppedClock || m_run.phase() != lesson::Run::Phase::executing;
}

void LessonRunner::replayStep() {
    if (!resuming()) return;
    if (m_run.phase() == lesson::Run::Phase::caption) {
        m_run.next();
    } else if (m_run.phase() == lesson::Run::Phase::task) {
        m_run.showSolution();
    } else if (m_run.phase() == lesson::Run::Phase::question) {
        const std::size_t question = m_run.answers().size() - 1;
        const lesson::Answer saved = question < m_savedAnswers.size() ? m_savedAnswers[question] : lesson::Answer();
        for (std::size_t i = 0; i < saved.before.size(); ++i) m_run.setVotes(i, false, saved.before[i]);
        for (std::size_t i = 0; i < saved.after.size(); ++i) m_run.setVotes(i, true, saved.after[i]);
        if (saved.chosen) m_run.answer(*saved.chosen);
        if (!saved.other.empty()) m_run.pick(saved.other);
        m_run.revealAnyway();
    }
}

std::size_t LessonRunner::step() const { return std::max(m_run.step(), m_resumeStep); }

std::vector<lesson::Answer> LessonRunner::answers() const {
    std::vector<lesson::Answer> all = m_run.answers();
    for (std::size_t i = all.size(); i < m_savedAnswers.size(); ++i) all.push_back(m_savedAnswers[i]);
    return all;
}

bool LessonRunner::showsText() const {
    const lesson::Run::Phase phase = m_run.phase();
    if (phase == lesson::Run::Phase::question || phase == lesson::Run::Phase::task ||
        phase == lesson::Run::Phase::caption)
        return true;
    if (phase == lesson::Run::Phase::starting) return false;
    if (m_run.view().timers) return true;  // the step is about an election, which has to be seen
    // A sheet shows each caption from the start of its step, but its first caption describes the finished setup.
    return m_run.isAnnouncing() && (m_run.step() > 0 || !m_run.current().first.empty());
}

// If the cluster does not settle in time, the lesson starts anyway, and its first step reports the problem.
void LessonRunner::awaitFirstLeader(const observe::ClusterState& state, observe::TimeNs nowNs) {
    constexpr observe::TimeNs kMaxStartupNs = 15'000'000'000;
    // The stage shows the ballots of an election for three seconds, and they belong to the setup.
    constexpr observe::TimeNs kBallotsShownNs = 3'000'000'000;
    if (m_startedNs == 0) m_startedNs = nowNs;
    if (m_settledNs == 0 && state.leader != 0)
        m_settledNs = nowNs + (state.nodes.size() > 1 && !resuming() ? kBallotsShownNs : 0);
    const lesson::Expression* const calm = initialCalmCondition(m_run.lesson());
    const bool timedOut = nowNs - m_startedNs >= kMaxStartupNs;
    if (calm && !calm->holds(state, {}) && !timedOut) return;
    m_startup = Startup::busy;
    if (timedOut || state.nameOf(state.leader) == kFirstLeader)
        return setPace(resuming() ? replayPaceOf(m_run.lesson()) : control::paceOf(m_run.lesson().cluster.pace));
    // Another node wins if the first one was slow to start.
    perform(lesson::Command(control::Action(control::TransferLeadership{kFirstLeader})), [this](const auto&) {
        m_settledNs = 0;
        m_startup = Startup::electing;
    });
}

void LessonRunner::setPace(const control::PaceSpec& pace) {
    lesson::Command command(control::Action(control::SetPace{pace}));
    perform(std::move(command), [this](const lesson::CommandResult&) {
        m_startup = Startup::done;
        m_run.awaitEvents();
    });
}

void LessonRunner::perform(lesson::Command command, OnFinished onFinished) {
    ++m_commandsRunning;
    m_queue->add([runner = QPointer(this), command = std::move(command), onFinished = std::move(onFinished)] {
        if (runner) runner->execute(command, onFinished);
    });
}

void LessonRunner::execute(lesson::Command command, OnFinished onFinished) {
    // The result is delivered through the pool object, which lives on this thread and outlasts the runner.
    m_worker.start([pool = &m_worker, runner = QPointer(this), performer = m_performer, beside = m_besidePerformer,
                    command = std::move(command), onFinished = std::move(onFinished),
                    receipt = m_queue->holdUntilReceipt()]() mutable {
        const client::Receipt::Scope scope(receipt);
        const lesson::CommandResult outcome = lesson::executeOnBoth(command, *performer, beside.get());
        receipt.confirm();
        performer.reset();
        beside.reset();
        const auto deliver = [runner, onFinished, outcome] {
            if (!runner) return;
            --runner->m_commandsRunning;
            onFinished(outcome);
            emit runner->commandFinished();
        };
        QMetaObject::invokeMethod(pool, deliver, Qt::QueuedConnection);
    });
}

}  // namespace raftarium::gui
