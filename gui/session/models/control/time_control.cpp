// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/time_control.h"

#include "cluster/observe/open_call.h"
#include "gui/session/models/control/actions.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/time/player.h"

#include <QGuiApplication>

#include <algorithm>

namespace raftarium::gui {
namespace {

bool isOtherProgramWaiting(const observe::ClusterState& state, const clock::ClusterClock& clock, int sampleWrites) {
    const auto isOtherWrite = [](const auto& call) {
        return observe::isFromOtherProgram(call.second) && call.second.answeredNs == 0;
    };
    return clock.waitingReads() > 0 || std::ranges::count_if(state.calls, isOtherWrite) > sampleWrites;
}

}  // namespace

TimeControl::TimeControl(Player& player, Actions& actions) : m_player(player), m_actions(actions) {
    connect(&player, &Player::changed, this, &TimeControl::changed);
    connect(&actions, &Actions::started, this, [this](bool isRequest) {
        if (!controlsCluster() || !autoSpeed()) return;
        m_autoSpeed.noteAction(isRequest ? observe::AutoSpeed::Cause::request : observe::AutoSpeed::Cause::change,
                               m_clock->latest());
        if (isRequest) requestSpeed(observe::AutoSpeed::kSlowSpeed);
    });
    connect(&actions, &Actions::waitingForClock, this, [this] {
        if (clusterPaused()) m_actions.say(tr("Click Run or Step to let this action finish."), {}, false);
    });
}

TimeControl::~TimeControl() { release(); }

// The app's own requests would wait forever on a paused clock, and keep it from closing. A cluster that another process
// supervises is otherwise left as the user has set it.
void TimeControl::release() {
    if (!m_clock->isShared()) return;
    if ((m_auto || m_actions.busy()) && m_requestedSpeed != 1) (void)m_cluster->apply(control::SetClockSpeed{1});
    if (m_clock->isPaused() && (m_actions.busy() || m_cluster->status().ownedHere))
        (void)m_cluster->apply(control::RunClock{});
}

void TimeControl::setCluster(std::shared_ptr<control::Cluster> cluster) {
    const bool wasRewound = cluster && cluster == m_cluster;
    if (wasRewound && m_haltedStep) finishStep({});
    if (!wasRewound) {
        release();
        ++m_clusters;
        m_pending = m_steps = 0;
        m_stepHold.reset();
        m_haltedStep.reset();
    }
    m_cluster = std::move(cluster);
    m_history = nullptr;
    m_clock = m_cluster ? m_cluster->clock() : clock::ClusterClock::realTime();
    m_horizon = clock::EventHorizon(m_clock);
    m_autoSpeed = m_playbackAutoSpeed = {};
    m_playbackAuto = true;
    const clock::ClockState state = m_clock->state();
    m_shown = {.running = state.running, .speed = state.speed};
    m_wantedRunning.reset();
    if (m_pending == 0) m_requestedSpeed = state.speed;
    if (!wasRewound) m_auto = state.speed == 1;
    m_player.setLiveSpeed(state.speed, state.running);
    emit changed();
}

void TimeControl::refresh(const observe::History& history, bool ownRequests, int sampleWrites) {
    if (!m_clock->isShared()) return;
    m_history = &history;
    const clock::ClockState state = m_clock->state();
    // Another program has chosen a speed, which Auto must not undo.
    if (m_pending == 0 && state.speed != m_requestedSpeed) {
        m_requestedSpeed = state.speed;
        m_auto = false;
    }
    const bool othersWait =
        !state.running && !ownRequests && isOtherProgramWaiting(history.live(), *m_clock, sampleWrites);
    const Shown shown{state.running, othersWait, state.speed};
    m_player.setLiveSpeed(state.speed, state.running);
    if (std::exchange(m_shown, shown) != shown) emit changed();
    followAutoSpeed(history);
}

void TimeControl::advanceStep(control::CaptionStep step) {
    const auto halt = [this, clusters = m_clusters, rewinds = m_clock->rewinds()](const control::CaptionStep& halted,
                                                                                  const base::Status& status) {
        if (clusters != m_clusters) return;
        if (!status || m_clock->rewinds() != rewinds) return finishStep(status);
        m_haltedStep = halted;
        emit changed();
        m_actions.afterEvents([this, halts = ++m_halts] {
            if (m_haltedStep && halts == m_halts) continueStep();
        });
    };
    m_actions.queue().start(CommandQueue::JobKind::change,
                            [halt, cluster = m_cluster, step = std::move(step)]() mutable {
                                const base::Status status = step.advance(*cluster);
                                return std::bind_front(halt, step, status);
                            });
}

void TimeControl::continueStep() {
    const control::CaptionStep step = *std::exchange(m_haltedStep, std::nullopt);
    if (m_history == nullptr || step.isFinished(*m_clock, *m_history)) return finishStep({});
    advanceStep(step);
}

void TimeControl::finishStep(const base::Status& status) {
    --m_steps;
    m_haltedStep.reset();
    m_stepHold.reset();
    finishCommand(status);
}

void TimeControl::followAutoSpeed(const observe::History& history) {
    if (m_auto) requestSpeed(autoAvailable() ? m_autoSpeed.update(history, history.live(), m_clock->latest()) : 1);
}

void TimeControl::followPlayhead(const observe::History& history, const observe::ClusterState& view,
                                 bool classroomPace) {
    if (std::exchange(m_classroomPace, classroomPace) != classroomPace) emit changed();
    const bool applies = !controlsCluster() && autoSpeed() && m_player.mode() != Player::Paused;
    m_player.setSlowdown(applies ? m_playbackAutoSpeed.updatePlayback(history, view, m_player.atNs()) : 1);
}

bool TimeControl::autoSpeed() const {
    return autoAvailable() && (controlsCluster() ? m_auto : m_playbackAuto && m_player.speed() == 1);
}

bool TimeControl::needsFrequentRefresh() const {
    return m_pending > 0 || isStepping() ||
           (hasClock() && m_auto && autoAvailable() && m_shown.running && m_autoSpeed.isWatching(m_clock->latest()));
}

void TimeControl::send(control::Action action) {
    ++m_pending;
    const auto finish = [this, clusters = m_clusters](const Actions::Outcome& outcome) {
        if (clusters == m_clusters) finishCommand(outcome ? base::Status() : base::Status(outcome.error()));
    };
    CommandQueue& queue = m_actions.queue();
    const auto apply = [finish, cluster = m_cluster, action = std::move(action)] {
        return std::bind_front(finish, cluster->apply(action));
    };
    // A request slows the clock, but need not wait for that.
    queue.addLast(queue.starting(CommandQueue::JobKind::change, apply));
}

void TimeControl::finishCommand(const base::Status& status) {
    if (--m_pending == 0) m_wantedRunning.reset();
    m_shown.running = m_clock->state().running;
    if (!status) m_actions.say(say(status.error()), {}, true);
    emit changed();
}

void TimeControl::setRunning(bool running) {
    m_wantedRunning = running;
    send(running ? control::Action(control::RunClock{}) : control::Action(control::StopClock{}));
    emit changed();
}

void TimeControl::requestSpeed(double speed) {
    if (std::exchange(m_requestedSpeed, speed) != speed) send(control::SetClockSpeed{speed});
}

bool TimeControl::controlsCluster() const { return hasClock() && m_player.following(); }

bool TimeControl::paused() const { return controlsCluster() ? clusterPaused() : m_player.mode() == Player::Paused; }

qreal TimeControl::speed() const {
    return controlsCluster() ? m_requestedSpeed : m_player.speed() * m_player.slowdown();
}

QString TimeControl::speedText() const { return Player::textOfSpeed(speed()); }

QString TimeControl::stateText() const {
    if (m_player.following()) {
        if (clusterPaused()) return tr("cluster paused");
        return m_player.slowdown() < 1 ? tr("view slowed") : tr("running");
    }
    if (m_player.mode() == Player::Playing) return m_player.past() ? tr("in the past") : tr("playing");
    if (!m_player.past()) return tr("paused");
    return hasClock() ? tr("in the past") : tr("view paused");
}

QString TimeControl::pauseHint() const {
    if (controlsCluster()) return paused() ? tr("Run the cluster (Space)") : tr("Pause the cluster (Space)");
    if (paused()) return tr("Play (Space)");
    if (!m_player.following()) return tr("Pause (Space)");
    return tr("Pause the view. The cluster keeps running. (Space)");
}

QString TimeControl::waitingText() const {
    if (!m_shown.othersWait) return {};
    return tr("A request from the Console or another program is waiting for the paused cluster, and may time out.");
}

void TimeControl::togglePause() {
    if (m_actions.isRewinding()) {
        emit pauseAfterRewindRequested();
        return m_actions.say(tr("The cluster will stay paused."), {}, false);
    }
    if (m_cluster && !hasClock() && m_player.following())
        m_actions.say(m_clock->isShared()
                          ? tr("Only the view is paused. The cluster has to keep pace with a second cluster.")
                          : tr("Only the view is paused. This cluster follows real time, so it keeps running."),
                      {}, false);
    if (!controlsCluster()) return m_player.togglePlay();
    emit m_actions.requested();
    setRunning(clusterPaused());
}

void TimeControl::pause() {
    if (m_clock->isShared()) setRunning(false);
}

void TimeControl::resume() {
    if (m_clock->isShared() && clusterPaused()) setRunning(true);
}

void TimeControl::step(bool anyMessage) {
    if (m_actions.isRewinding()) {
        emit pauseAfterRewindRequested();
        return m_actions.whenAllowed({}, true, [this, anyMessage] { queueStep(anyMessage); });
    }
    if (!controlsCluster()) {
        const observe::TimeNs beforeNs = m_player.atNs();
        m_player.step(1, anyMessage);
        if (hasClock() && m_player.atNs() == beforeNs) m_player.follow();  // the next step is the cluster's
        return;
    }
    emit m_actions.requested();
    m_wantedRunning = false;
    queueStep(anyMessage);
}

void TimeControl::queueStep(bool anyMessage) {
    ++m_steps;
    ++m_pending;
    m_actions.queue().add([this, anyMessage] {
        m_stepHold = m_actions.queue().hold();
        advanceStep(control::CaptionStep(anyMessage));
    });
    emit changed();
}

void TimeControl::stepByClick() { step(QGuiApplication::keyboardModifiers().testFlag(Qt::ShiftModifier)); }

void TimeControl::setSpeed(qreal speed) {
    if (!controlsCluster()) {
        m_playbackAuto = false;
        return m_player.setSpeed(speed);
    }
    m_auto = false;
    requestSpeed(std::clamp(speed, clock::kMinSpeed, clock::kMaxSpeed));
    emit changed();
}

void TimeControl::scaleSpeed(qreal factor) {
    const qreal from = autoSpeed() ? 1 : speed();
    // Normal speed is never skipped, whatever the speed was.
    setSpeed((from - 1) * (from * factor - 1) < 0 ? 1 : from * factor);
}

void TimeControl::useAutoSpeed() {
    m_auto = m_playbackAuto = true;
    m_player.setSpeed(1);
    m_autoSpeed = {};
    if (m_clock->isShared()) requestSpeed(1);
    emit changed();
}

void TimeControl::setViewOnly(bool on) {
    if (std::exchange(m_viewOnly, on) == on) return;
    if (on) {
        useAutoSpeed();
        resume();
    }
    emit changed();
}

void TimeControl::setFreePlay(bool on) {
    if (std::exchange(m_freePlay, on) != on) emit changed();
}

}  // namespace raftarium::gui
