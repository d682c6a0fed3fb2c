// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TimeControl is behind Pause, Run, Step and the speed. At the present they control the cluster clock. In the past, in
// a recording, and on a cluster without a clock, they move the playhead. It is used on the GUI thread.
#pragma once

#include "cluster/common/clock/event_horizon.h"
#include "cluster/control/controller.h"
#include "cluster/control/feed/caption_step.h"
#include "cluster/observe/auto_speed.h"
#include "gui/session/models/control/command_queue.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <memory>
#include <optional>

namespace raftarium::gui {

class Actions;
class Player;

class TimeControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool controlsCluster READ controlsCluster NOTIFY changed)
    Q_PROPERTY(bool paused READ paused NOTIFY changed)
    Q_PROPERTY(bool stepping READ isStepping NOTIFY changed)
    Q_PROPERTY(bool showsPausedCluster READ showsPausedCluster NOTIFY changed)
    Q_PROPERTY(qreal speed READ speed NOTIFY changed)
    Q_PROPERTY(QString speedText READ speedText NOTIFY changed)
    Q_PROPERTY(QString stateText READ stateText NOTIFY changed)
    Q_PROPERTY(QString pauseHint READ pauseHint NOTIFY changed)
    Q_PROPERTY(bool autoAvailable READ autoAvailable NOTIFY changed)
    Q_PROPERTY(bool autoSpeed READ autoSpeed NOTIFY changed)
    Q_PROPERTY(QString waitingText READ waitingText NOTIFY changed)

public:
    TimeControl(Player& player, Actions& actions);
    ~TimeControl() override;

    void setCluster(std::shared_ptr<control::Cluster> cluster);  // null if there is none; the same after a rewind
    // `ownRequests` says that the app may be waiting for a request that no named client has sent.
    // `sampleWrites` is the number of its sample writes in flight, which look like another program's.
    void refresh(const observe::History& history, bool ownRequests, int sampleWrites);
    void followPlayhead(const observe::History& history, const observe::ClusterState& view, bool classroomPace);

    const clock::ClockPtr& clock() const { return m_clock; }
    // See EventHorizon. It is only meaningful if the clock is shared.
    observe::TimeNs stampBefore(observe::TimeNs delayNs) { return m_horizon.stampBefore(delayNs); }
    // Auto speed must see each event soon after it has happened.
    bool needsFrequentRefresh() const;

    bool isStepping() const { return m_steps > 0; }
    bool hasClock() const { return m_clock->isShared() && !m_viewOnly; }
    bool controlsCluster() const;
    bool clusterPaused() const { return !m_wantedRunning.value_or(m_shown.running); }
    bool paused() const;
    bool showsPausedCluster() const { return controlsCluster() && clusterPaused(); }
    qreal speed() const;
    QString speedText() const;
    QString stateText() const;
    QString pauseHint() const;
    bool autoAvailable() const { return m_autoAllowed && m_freePlay && !m_viewOnly && m_classroomPace; }
    bool autoSpeed() const;
    QString waitingText() const;  // empty unless another program's request waits for the paused cluster

    Q_INVOKABLE void togglePause();
    Q_INVOKABLE void step(bool anyMessage);
    Q_INVOKABLE void stepByClick();  // the Shift key selects any message
    Q_INVOKABLE void setSpeed(qreal speed);
    Q_INVOKABLE void scaleSpeed(qreal factor);
    Q_INVOKABLE void useAutoSpeed();
    void pause();
    void resume();  // runs the cluster if it is paused

    void allowAutoSpeed() { m_autoAllowed = true; }
    // A second cluster needs this one to follow real time, so only the view can be paused.
    void setViewOnly(bool on);
    void setFreePlay(bool on);

signals:
    void changed();
    void pauseAfterRewindRequested();

private:
    struct Shown {
        bool running = true, othersWait = false;
        double speed = 1;
        friend bool operator==(const Shown&, const Shown&) = default;
    };

    void send(control::Action action);
    void finishCommand(const base::Status& status);
    void setRunning(bool running);
    void queueStep(bool anyMessage);
    void advanceStep(control::CaptionStep step);
    void continueStep();
    void finishStep(const base::Status& status);
    void requestSpeed(double speed);
    void followAutoSpeed(const observe::History& history);
    void release();

    Player& m_player;
    Actions& m_actions;
    std::shared_ptr<control::Cluster> m_cluster;
    clock::ClockPtr m_clock = clock::ClusterClock::realTime();
    const observe::History* m_history = nullptr;  // as of the last refresh()
    clock::EventHorizon m_horizon;
    observe::AutoSpeed m_autoSpeed, m_playbackAutoSpeed;
    Shown m_shown;
    std::optional<bool> m_wantedRunning;  // until the pending commands have finished
    double m_requestedSpeed = 1;
    int m_pending = 0;
    int m_steps = 0;                                   // the Step in progress and those that are queued
    CommandQueue::Hold m_stepHold;                     // of the Step in progress
    std::optional<control::CaptionStep> m_haltedStep;  // that Step, while the clock waits for its events
    int m_halts = 0;                                   // counts them, because a rewind can end a Step early
    int m_clusters = 0;                                // counts them, so that a closed one's results are ignored
    bool m_auto = true, m_playbackAuto = true;
    bool m_classroomPace = false, m_autoAllowed = false, m_viewOnly = false, m_freePlay = true;
};

}  // namespace raftarium::gui
