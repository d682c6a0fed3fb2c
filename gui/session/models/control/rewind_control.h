// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RewindControl continues a rewindable cluster from the playhead or from a branch, and saves situations. It is used on
// the GUI thread. The session gets its new history from ClusterLink, whoever requested the rewind.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/observe/cluster_state.h"
#include "gui/session/models/control/command_queue.h"
#include "gui/session/models/control/long_work.h"

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace raftarium::gui {

class Actions;
class Player;
class TimeControl;

class RewindControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool available READ available NOTIFY availableChanged)
    Q_PROPERTY(bool hasCutoff READ hasCutoff NOTIFY changed)
    Q_PROPERTY(QString cutoffReason READ cutoffReason NOTIFY changed)  // completes "..., because"
    Q_PROPERTY(bool canSave READ canSave NOTIFY changed)
    Q_PROPERTY(bool continuesFromHere READ continuesFromHere NOTIFY hintChanged)
    Q_PROPERTY(QString hint READ hint NOTIFY hintChanged)  // what an action does at the playhead; empty at the present
    Q_PROPERTY(QString progressText READ progressText NOTIFY stateChanged)  // empty unless a rewind is in progress
    Q_PROPERTY(QString failure READ failure NOTIFY failureChanged)  // of the latest rewind, until it is dismissed
    Q_PROPERTY(raftarium::gui::LongWork* work READ work CONSTANT)

public:
    RewindControl(Player& player, Actions& actions, TimeControl& time);
    ~RewindControl() override;

    void setCluster(std::shared_ptr<control::Cluster> cluster);  // null if there is none
    void setPast(const control::Past& past);
    // The session calls these when it has the history of a rewound cluster, and with the events that arrive.
    void noteRestart();
    void noteEvents(const std::vector<observe::Event>& events);
    void retranslate();

    const control::Past& past() const { return m_past; }
    bool available() const;
    bool hasCutoff() const { return m_past.cutoff.has_value(); }
    QString cutoffReason() const;
    bool canSave() const { return m_canSave; }
    bool busy() const { return m_state != State::idle; }
    bool continuesFromHere() const;
    QString hint() const { return m_hint; }
    QString progressText() const;
    QString failure() const { return m_failure; }
    LongWork* work() { return &m_work; }

    // Rewinds to the playhead, and queues `perform` behind that. It is dropped if the rewind fails.
    void continueFromHere(std::function<void()> perform);
    Q_INVOKABLE void goTo(int number);        // continues from the end of this branch
    Q_INVOKABLE void restartNodes();          // makes the cluster rewindable again after a cutoff
    Q_INVOKABLE void confirmUndo(bool undo);  // the answer to undoConfirmationRequested()
    Q_INVOKABLE void dismissFailure() { setFailure({}); }

    Q_INVOKABLE QString suggestedFile() const;
    Q_INVOKABLE void save(const QString& file);

signals:
    void changed();
    void availableChanged();
    void hintChanged();
    void stateChanged();
    void failureChanged();
    void undoConfirmationRequested();
    void saved();
    void aboutToAct();  // the cluster has gone back, and the action that caused this is next

private:
    // A rewind goes through these states in order, and back to idle. It skips those that it does not need.
    enum class State : std::uint8_t {
        idle,
        confirming,   // the user decides whether to undo other programs' writes
        replaying,    // the supervisor repeats the run, or finds that the user must confirm that first
        loading,      // ClusterLink reads the new history
        subscribing,  // the nodes' telemetry is not back yet, so the effects of an action would be missed
    };

    template <typename Work, typename Done>
    void runInBackground(CommandQueue::JobKind kind, Work work, Done done);
    void refreshPast();
    QString hintInThePast() const;
    void refreshHint();
    void setFailure(const QString& text);

    void sayNotReady();
    void enter(State state);
    void begin(const control::RewindRequest& request);
    void replay();
    void noteReplayed(const base::Status& status);
    void advance();  // leaves loading once the session has the new history
    void finish();

    Player& m_player;
    Actions& m_actions;
    TimeControl& m_time;
    std::shared_ptr<control::Cluster> m_cluster;
    QString m_clusterName;
    bool m_canSave = false;
    control::Past m_past;
    QString m_hint, m_failure;
    std::string m_ownFailure;        // the error of the app's latest failed action, which has had its own toast
    observe::TimeNs m_openedNs = 0;  // earlier events come from a saved run
    LongWork m_work;

    State m_state = State::idle;
    control::RewindRequest m_request;
    base::Status m_result;
    CommandQueue::Hold m_hold;          // from the rewind's turn until the window shows its result
    std::shared_ptr<bool> m_succeeded;  // the commands that wait for this rewind share it
    bool m_hasCommands = false, m_runsAfterward = false, m_wasCanceled = false;
    bool m_isReadingPast = false, m_isPastOutdated = false;
    // The new history can arrive before the supervisor's response, so this is kept current in every state.
    std::uint32_t m_shownRewinds = 0;  // of the clock, when the session got its history
};

}  // namespace raftarium::gui
