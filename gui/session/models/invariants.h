// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lights of the header: Raft's five safety properties and the linearizability of clients' calls, over all that
// happened until the playhead. When one breaks in a running cluster, the view stops at that instant. Lives on the GUI
// thread.
#pragma once

#include "cluster/observe/checks/light_history.h"
#include "cluster/observe/cluster_state.h"
#include "gui/session/models/roster.h"
#include "gui/session/models/selection.h"
#include "gui/session/models/time/player.h"

#include <QAbstractListModel>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class Invariants : public QAbstractListModel {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool broken READ broken NOTIFY changed)      // at any time
    Q_PROPERTY(bool isBroken READ isBroken NOTIFY changed)  // at the playhead
    Q_PROPERTY(bool allKept READ allKept NOTIFY changed)
    Q_PROPERTY(QString verdict READ verdict NOTIFY changed)  // "Safe", or the check that fails or is unknown
    // Of the broken property: the rule, and the two facts that cannot both be.
    Q_PROPERTY(QString rule READ rule NOTIFY changed)
    Q_PROPERTY(QString earlier READ earlier NOTIFY changed)
    Q_PROPERTY(QString later READ later NOTIFY changed)
    Q_PROPERTY(QString earlierTime READ earlierTime NOTIFY changed)
    Q_PROPERTY(QString laterTime READ laterTime NOTIFY changed)
    // Somebody reads what was checked: the texts are kept up to date.
    Q_PROPERTY(bool detailed READ detailed WRITE setDetailed NOTIFY changed)
    // A rule is off on purpose: a light that turns red neither stops the view nor opens anything.
    Q_PROPERTY(bool expected MEMBER m_expected WRITE setExpected NOTIFY changed)

public:
    enum Roles { NameRole = Qt::UserRole, MeaningRole, StateRole, DetailRole };
    enum State { Unknown, Kept, Broken, NotChecked };  // as in observe::LightState
    Q_ENUM(State)

    Invariants(Player& player, Roster& roster, Selection& selection)
        : m_player(player), m_roster(roster), m_selection(selection) {}

    void clear();
    void add(const observe::Event& event) {
        m_checker.add(event);
        m_past.add(event.atNs, m_checker);
    }
    // Once a frame: what the lights say at an instant, or now.
    void showAt(observe::TimeNs time, bool isNow);
    // Once a frame in which events came. `stop`: whether a property that has just been broken stops the view there.
    void refresh(bool stop);
    // After a broken property the checks go on from this state.
    void checkOn(const observe::ClusterState& now);
    void retranslate();

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QHash<int, QByteArray> roleNames() const override;

    const observe::MaybeViolation& violation() const { return m_checker.violation(); }
    const observe::Checker& checker() const { return m_checker; }
    bool broken() const { return m_stopped; }
    bool isBroken() const;
    bool allKept() const;
    QString verdict() const;
    bool detailed() const { return m_detailed; }
    void setDetailed(bool detailed);
    QString rule() const;
    QString earlier() const;
    QString later() const;
    QString earlierTime() const;
    QString laterTime() const;

    // Goes to the instant of a fact, and selects its event and its member.
    Q_INVOKABLE void showEarlier();
    Q_INVOKABLE void showLater();

    void setExpected(bool expected) {
        m_expected = expected;
        emit changed();
    }

signals:
    void changed();
    void checkOnAsked();
    void justBroken();                             // in a running cluster
    void broke(qint64 atNs, const QString& what);  // "Log matching is broken", for a mark in time

private:
    void show(const observe::Fact& fact);
    QString timeOf(const observe::Fact& fact) const;

    Player& m_player;
    Roster& m_roster;
    Selection& m_selection;
    observe::Checker m_checker;
    observe::LightHistory m_past;
    observe::Lights m_lights;  // as shown
    bool m_detailed = false;
    bool m_expected = false;
    bool m_stopped = false;  // a property is broken, and that was told
};

}  // namespace raftarium::gui
