// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the laboratory lists: the schedules that there are, and the steps of the one that is played.
#pragma once

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct ScheduleRow {
    Q_GADGET
    QML_VALUE_TYPE(scheduleRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)    // as `raftariumctl schedule play` has it
    Q_PROPERTY(QString title MEMBER title CONSTANT)  // what comes of it: "Two leaders in one term"
    Q_PROPERTY(QString about MEMBER about CONSTANT)
    Q_PROPERTY(QString rule MEMBER rule CONSTANT)  // that the members lack
    Q_PROPERTY(bool safe MEMBER safe CONSTANT)     // nothing wrong is told without it: the cluster pays in time

public:
    QString name, title, about, rule;
    bool safe = false;
    const QString& key() const { return name; }
    friend bool operator==(const ScheduleRow&, const ScheduleRow&) = default;
};

struct StepRow {
    Q_GADGET
    QML_VALUE_TYPE(stepRow)
    Q_PROPERTY(int number MEMBER number CONSTANT)    // from 1
    Q_PROPERTY(QString asked MEMBER asked CONSTANT)  // "n1's vote request reaches n3"
    Q_PROPERTY(QString came MEMBER came CONSTANT)    // what members did then; empty before it was played
    Q_PROPERTY(bool played MEMBER played CONSTANT)
    Q_PROPERTY(bool prevented MEMBER prevented CONSTANT)  // it could not happen: something before it came otherwise
    Q_PROPERTY(bool breaks MEMBER breaks CONSTANT)        // a light has turned red in it
    Q_PROPERTY(bool decides MEMBER decides CONSTANT)      // the rule makes the difference here

public:
    int number = 0;
    QString asked, came;
    bool played = false, prevented = false, breaks = false, decides = false;
    friend bool operator==(const StepRow&, const StepRow&) = default;
};

// What the missing rule would have said, and what the member did.
struct ObjectionRow {
    Q_GADGET
    QML_VALUE_TYPE(objectionRow)
    Q_PROPERTY(int step MEMBER step CONSTANT)  // from 1; 0: it has not spoken
    Q_PROPERTY(QString member MEMBER member CONSTANT)
    Q_PROPERTY(QString values MEMBER values CONSTANT)  // that it compares, a line each; may be empty
    Q_PROPERTY(QString says MEMBER says CONSTANT)
    Q_PROPERTY(QString done MEMBER done CONSTANT)

public:
    int step = 0;
    QString member, values, says, done;
    friend bool operator==(const ObjectionRow&, const ObjectionRow&) = default;
};

// One of the two facts that cannot both be in a cluster that keeps its rules.
struct FactRow {
    Q_GADGET
    QML_VALUE_TYPE(factRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(int step MEMBER step CONSTANT)  // in which it came about; 0: before the first

public:
    QString text;
    int step = 0;
    friend bool operator==(const FactRow&, const FactRow&) = default;
};

}  // namespace raftarium::gui
