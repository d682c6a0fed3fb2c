// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file defines the rows of Break Raft's list of steps.
#pragma once

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct StepRow {
    Q_GADGET
    QML_VALUE_TYPE(stepRow)
    Q_PROPERTY(int number MEMBER number CONSTANT)        // from 1
    Q_PROPERTY(QString action MEMBER action CONSTANT)    // "n1's vote request reaches n3"
    Q_PROPERTY(QString outcome MEMBER outcome CONSTANT)  // empty until the step has run
    Q_PROPERTY(bool played MEMBER played CONSTANT)
    Q_PROPERTY(bool prevented MEMBER prevented CONSTANT)  // an earlier outcome made this step impossible
    Q_PROPERTY(bool breaks MEMBER breaks CONSTANT)        // a safety check is violated here
    Q_PROPERTY(bool decides MEMBER decides CONSTANT)      // the rule makes the difference here

public:
    int number = 0;
    QString action, outcome;
    bool played = false, prevented = false, breaks = false, decides = false;
    friend bool operator==(const StepRow&, const StepRow&) = default;
};

// ObjectionRow describes what the disabled rule would have decided, and what the node did instead.
struct ObjectionRow {
    Q_GADGET
    QML_VALUE_TYPE(objectionRow)
    Q_PROPERTY(int step MEMBER step CONSTANT)  // from 1; 0 if there is no objection
    Q_PROPERTY(QString member MEMBER member CONSTANT)
    Q_PROPERTY(QString values MEMBER values CONSTANT)  // the compared values, one per line; may be empty
    Q_PROPERTY(QString says MEMBER says CONSTANT)
    Q_PROPERTY(QString done MEMBER done CONSTANT)

public:
    int step = 0;
    QString member, values, says, done;
    friend bool operator==(const ObjectionRow&, const ObjectionRow&) = default;
};

// FactRow is one of two facts that cannot both be true in a cluster that follows the rules.
struct FactRow {
    Q_GADGET
    QML_VALUE_TYPE(factRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(int step MEMBER step CONSTANT)  // when it became true; 0 before the first step

public:
    QString text;
    int step = 0;
    friend bool operator==(const FactRow&, const FactRow&) = default;
};

}  // namespace raftarium::gui
