// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the Members tab shows, as QML gets it.
#pragma once

#include "gui/models/node_process.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct MemberLine {
    Q_GADGET
    QML_VALUE_TYPE(memberLine)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString id MEMBER id CONSTANT)  // hex, as etcdctl prints it
    Q_PROPERTY(bool learner MEMBER learner CONSTANT)
    Q_PROPERTY(QString countsAs MEMBER countsAs CONSTANT)  // "voter, leads"
    Q_PROPERTY(QString heard MEMBER heard CONSTANT)        // how long ago by the leader, or why not
    Q_PROPERTY(raftarium::gui::NodeProcess::State process MEMBER process CONSTANT)
    Q_PROPERTY(QString version MEMBER version CONSTANT)  // empty: not known; likewise below
    Q_PROPERTY(QString size MEMBER size CONSTANT)        // of its store
    Q_PROPERTY(QString index MEMBER index CONSTANT)      // of its newest log entry
    Q_PROPERTY(QString peerUrl MEMBER peerUrl CONSTANT)
    Q_PROPERTY(QString clientUrl MEMBER clientUrl CONSTANT)

public:
    QString name, id;
    bool learner = false;
    NodeProcess::State process = NodeProcess::Stopped;
    QString countsAs, heard, version, size, index, peerUrl, clientUrl;
    const QString& key() const { return id; }
    friend bool operator==(const MemberLine&, const MemberLine&) = default;
};

// A voter as a disc in its group.
struct VoterMark {
    Q_GADGET
    QML_VALUE_TYPE(voterMark)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString role MEMBER role CONSTANT)  // roleWord()
    Q_PROPERTY(raftarium::gui::NodeProcess::State process MEMBER process CONSTANT)
    Q_PROPERTY(double term MEMBER term CONSTANT)
    Q_PROPERTY(bool known MEMBER known CONSTANT)    // it reports
    Q_PROPERTY(bool has MEMBER has CONSTANT)        // its disk has the entry that is waited for
    Q_PROPERTY(bool leaves MEMBER leaves CONSTANT)  // with the change that is under way

public:
    QString name, role = QStringLiteral("follower");
    NodeProcess::State process = NodeProcess::Stopped;
    double term = 0;
    bool known = false, has = false, leaves = false;
    friend bool operator==(const VoterMark&, const VoterMark&) = default;
};

struct VoterGroupLine {
    Q_GADGET
    QML_VALUE_TYPE(voterGroupLine)
    Q_PROPERTY(QString label MEMBER label CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)  // "has 2, needs 3"
    Q_PROPERTY(bool enough MEMBER enough CONSTANT)
    Q_PROPERTY(bool decides MEMBER decides CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::VoterMark> members MEMBER members CONSTANT)

public:
    QString label, text;
    bool enough = false, decides = false;
    QList<VoterMark> members;
    friend bool operator==(const VoterGroupLine&, const VoterGroupLine&) = default;
};

// What a change of members goes through.
struct ChangeStep {
    Q_GADGET
    QML_VALUE_TYPE(changeStep)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(bool done MEMBER done CONSTANT)
    Q_PROPERTY(bool now MEMBER now CONSTANT)  // else it comes next

public:
    QString text;
    bool done = false, now = false;
    friend bool operator==(const ChangeStep&, const ChangeStep&) = default;
};

// How far a learner is on its way to a vote.
struct LearnerMark {
    Q_GADGET
    QML_VALUE_TYPE(learnerMark)
    Q_PROPERTY(QString name MEMBER name CONSTANT)  // empty: there is none
    Q_PROPERTY(double match MEMBER match CONSTANT)
    Q_PROPERTY(double last MEMBER last CONSTANT)
    Q_PROPERTY(double needed MEMBER needed CONSTANT)
    Q_PROPERTY(double share MEMBER share CONSTANT)  // of the leader's log
    Q_PROPERTY(double mark MEMBER mark CONSTANT)    // what it needs, likewise
    Q_PROPERTY(bool ready MEMBER ready CONSTANT)

public:
    QString name;
    double match = 0, last = 0, needed = 0, share = 0, mark = 0;
    bool ready = false;
    friend bool operator==(const LearnerMark&, const LearnerMark&) = default;
};

// Why the last change of members was not made.
struct ChangeRefusal {
    Q_GADGET
    QML_VALUE_TYPE(changeRefusal)
    Q_PROPERTY(QString title MEMBER title CONSTANT)  // empty: it was not refused
    Q_PROPERTY(QString reason MEMBER reason CONSTANT)
    Q_PROPERTY(QString server MEMBER server CONSTANT)  // its own text
    Q_PROPERTY(bool ofLearner MEMBER ofLearner CONSTANT)

public:
    QString title, reason, server;
    bool ofLearner = false;
    friend bool operator==(const ChangeRefusal&, const ChangeRefusal&) = default;
};

}  // namespace raftarium::gui
