// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RewindControl continues a rewindable cluster from the playhead, and manages the branches that this leaves behind. It
// is used on the GUI thread. The session gets its new history from ClusterLink, whoever requested the rewind.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/observe/cluster_state.h"
#include "gui/session/models/control/long_work.h"
#include "gui/session/models/row_model.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <functional>
#include <memory>
#include <set>

namespace raftarium::gui {

class Actions;
class Player;
class TimeControl;

struct BranchRow {
    Q_GADGET
    QML_VALUE_TYPE(branchRow)
    Q_PROPERTY(int number MEMBER number CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)

public:
    int number = 0;
    QString title;
    int key() const { return number; }
    friend bool operator==(const BranchRow&, const BranchRow&) = default;
};

class RewindControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool available READ available NOTIFY availableChanged)
    Q_PROPERTY(bool hasCutoff READ hasCutoff NOTIFY changed)
    Q_PROPERTY(bool canSave READ canSave NOTIFY changed)
    Q_PROPERTY(bool continuesFromHere READ continuesFromHere NOTIFY hintChanged)
    Q_PROPERTY(QString hint READ hint NOTIFY hintChanged)  // what an action does at the playhead; empty at the present
    // These two are the label and the hint of a control that calls goTo().
    Q_PROPERTY(QString goToText READ goToText NOTIFY changed)
    Q_PROPERTY(QString goToHint READ goToHint NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* branches READ branches CONSTANT)
    Q_PROPERTY(raftarium::gui::LongWork* work READ work CONSTANT)

public:
    RewindControl(Player& player, Actions& actions, TimeControl& time);
    ~RewindControl() override;

    void setCluster(std::shared_ptr<control::Cluster> cluster);  // null if there is none
    void setPast(const control::Past& past);
    // The session calls these when it has the history of a rewound cluster, and with the events that arrive.
    void noteRestart(const observe::ClusterState& live);
    void noteEvents(const std::vector<observe::Event>& events);
    void retranslate();

    const control::Past& past() const { return m_past; }
    const control::Branch* branch(int number) const;
    static QString titleOf(const control::Branch& branch);
    bool available() const;
    bool hasCutoff() const { return m_past.cutoff.has_value(); }
    bool canSave() const { return m_canSave; }
    bool busy() const { return m_request.has_value(); }
    bool continuesFromHere() const;
    QString hint() const { return m_hint; }
    QString cutoffText() const;
    QString goToText() const;
    QString goToHint() const;
    Rows* branches() { return &m_branches; }
    LongWork* work() { return &m_work; }

    // Rewinds to the playhead, and calls `perform` once the session shows that moment as the present.
    void continueFromHere(std::function<void()> perform);
    Q_INVOKABLE void confirmUndo(bool undo);  // the answer to undoConfirmationRequested()

    Q_INVOKABLE QString titleOf(int number) const;
    Q_INVOKABLE bool sharesPastWith(int number) const;  // false for a branch of an earlier session
    Q_INVOKABLE void show(int number, bool beside) { emit showRequested(number, beside); }
    Q_INVOKABLE void goTo(int number);
    Q_INVOKABLE void askDelete(int number) { emit deleteConfirmationRequested(number); }
    Q_INVOKABLE void deleteBranch(int number);

    Q_INVOKABLE QString suggestedFile() const;
    Q_INVOKABLE void save(const QString& file);

signals:
    void changed();
    void availableChanged();
    void hintChanged();
    void undoConfirmationRequested();
    void deleteConfirmationRequested(int number);
    void showRequested(int number, bool beside);

private:
    template <typename Work, typename Done>
    void runInBackground(Work work, Done done);
    void refreshPast();
    void refreshHint();
    void start(const control::RewindRequest& request);
    void finishIfReady();
    void runAfterAction();

    Player& m_player;
    Actions& m_actions;
    TimeControl& m_time;
    std::shared_ptr<control::Cluster> m_cluster;
    QString m_clusterName;
    bool m_canSave = false;
    control::Past m_past;
    RowModel<BranchRow> m_branches;
    QString m_hint;
    LongWork m_work;

    // These describe the rewind in progress.
    std::optional<control::RewindRequest> m_request;
    std::optional<base::Status> m_result;
    std::vector<std::function<void()>> m_pending;
    bool m_runsAfterward = false;
    std::uint32_t m_shownRewinds = 0;         // of the clock, when the session got its history
    std::set<observe::NodeId> m_silentNodes;  // an action must wait for their telemetry, or its effects would be missed
    QTimer m_silenceTimeout, m_runTimer;

    QThreadPool m_worker;  // last, because its jobs use the others
};

}  // namespace raftarium::gui
