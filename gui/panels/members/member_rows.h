// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These value types carry the contents of the Members tab to QML.
#pragma once

#include "gui/session/models/node_process.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct MemberItem {
    Q_GADGET
    QML_VALUE_TYPE(memberItem)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString id MEMBER id CONSTANT)  // hex, as etcdctl prints it
    Q_PROPERTY(bool learner MEMBER learner CONSTANT)
    Q_PROPERTY(QString countsAs MEMBER countsAs CONSTANT)  // "leader", "voter (leaving)"
    Q_PROPERTY(QString heard MEMBER heard CONSTANT)        // time since the leader heard from it, or its state
    Q_PROPERTY(raftarium::gui::NodeProcess::State process MEMBER process CONSTANT)
    Q_PROPERTY(QString version MEMBER version CONSTANT)  // empty if unknown, as are the fields below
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
    friend bool operator==(const MemberItem&, const MemberItem&) = default;
};

// One voter, drawn as a disc in its group.
struct VoterItem {
    Q_GADGET
    QML_VALUE_TYPE(voterItem)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString role MEMBER role CONSTANT)  // roleWord()
    Q_PROPERTY(raftarium::gui::NodeProcess::State process MEMBER process CONSTANT)
    Q_PROPERTY(double term MEMBER term CONSTANT)
    Q_PROPERTY(bool known MEMBER known CONSTANT)    // it sends telemetry
    Q_PROPERTY(bool has MEMBER has CONSTANT)        // the pending entry is durable on it
    Q_PROPERTY(bool leaves MEMBER leaves CONSTANT)  // the pending change removes it

public:
    QString name, role = QStringLiteral("follower");
    NodeProcess::State process = NodeProcess::Stopped;
    double term = 0;
    bool known = false, has = false, leaves = false;
    friend bool operator==(const VoterItem&, const VoterItem&) = default;
};

struct VoterGroupItem {
    Q_GADGET
    QML_VALUE_TYPE(voterGroupItem)
    Q_PROPERTY(QString label MEMBER label CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)  // "has 2, needs 3"
    Q_PROPERTY(bool enough MEMBER enough CONSTANT)
    Q_PROPERTY(bool decides MEMBER decides CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::VoterItem> members MEMBER members CONSTANT)

public:
    QString label, text;
    bool enough = false, decides = false;
    QList<VoterItem> members;
    friend bool operator==(const VoterGroupItem&, const VoterGroupItem&) = default;
};

// One step of a membership change.
struct ChangeStep {
    Q_GADGET
    QML_VALUE_TYPE(changeStep)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(bool done MEMBER done CONSTANT)
    Q_PROPERTY(bool now MEMBER now CONSTANT)  // this step is in progress

public:
    QString text;
    bool done = false, now = false;
    friend bool operator==(const ChangeStep&, const ChangeStep&) = default;
};

// A learner's progress toward promotion.
struct LearnerStatus {
    Q_GADGET
    QML_VALUE_TYPE(learnerStatus)
    Q_PROPERTY(QString name MEMBER name CONSTANT)  // empty if there is no learner
    Q_PROPERTY(double match MEMBER match CONSTANT)
    Q_PROPERTY(double last MEMBER last CONSTANT)
    Q_PROPERTY(double needed MEMBER needed CONSTANT)
    Q_PROPERTY(double share MEMBER share CONSTANT)  // of the leader's log
    Q_PROPERTY(double mark MEMBER mark CONSTANT)    // the share that promotion requires
    Q_PROPERTY(bool ready MEMBER ready CONSTANT)

public:
    QString name;
    double match = 0, last = 0, needed = 0, share = 0, mark = 0;
    bool ready = false;
    friend bool operator==(const LearnerStatus&, const LearnerStatus&) = default;
};

// The reason that the last membership change was rejected.
struct ChangeRefusal {
    Q_GADGET
    QML_VALUE_TYPE(changeRefusal)
    Q_PROPERTY(QString title MEMBER title CONSTANT)  // empty if it was not rejected
    Q_PROPERTY(QString reason MEMBER reason CONSTANT)
    Q_PROPERTY(QString server MEMBER server CONSTANT)  // the server's error message
    Q_PROPERTY(bool ofLearner MEMBER ofLearner CONSTANT)

public:
    QString title, reason, server;
    bool ofLearner = false;
    friend bool operator==(const ChangeRefusal&, const ChangeRefusal&) = default;
};

}  // namespace raftarium::gui
