// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rows present the recovery options of a post-mortem report and their shell commands.
#pragma once

#include "cluster/inspect/postmortem/report.h"

#include <QList>
#include <QObject>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

struct RecoveryOptionRow {
    Q_GADGET
    QML_VALUE_TYPE(recoveryOptionRow)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString upTo MEMBER upTo CONSTANT)
    Q_PROPERTY(QString loses MEMBER loses CONSTANT)
    Q_PROPERTY(bool lossless MEMBER lossless CONSTANT)

public:
    QString title, upTo, loses;
    bool lossless = false;
    friend bool operator==(const RecoveryOptionRow&, const RecoveryOptionRow&) = default;
};

struct RecoveryCommand {
    Q_GADGET
    QML_VALUE_TYPE(recoveryCommand)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString brief MEMBER brief CONSTANT)

public:
    QString text;
    QString brief;  // without the flags that only repeat URLs and tokens
    friend bool operator==(const RecoveryCommand&, const RecoveryCommand&) = default;
};

struct RecoveryStepRow {
    Q_GADGET
    QML_VALUE_TYPE(recoveryStepRow)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::RecoveryCommand> commands MEMBER commands CONSTANT)

public:
    QString title;
    QList<RecoveryCommand> commands;  // each is copied separately
    friend bool operator==(const RecoveryStepRow&, const RecoveryStepRow&) = default;
};

// A plan describes the selected option.
struct RecoveryPlan {
    Q_GADGET
    QML_VALUE_TYPE(recoveryPlan)
    Q_PROPERTY(raftarium::gui::RecoveryStepRow backup MEMBER backup CONSTANT)
    Q_PROPERTY(QList<raftarium::gui::RecoveryStepRow> steps MEMBER steps CONSTANT)
    Q_PROPERTY(QStringList notes MEMBER notes CONSTANT)
    Q_PROPERTY(QString directory MEMBER directory CONSTANT)
    Q_PROPERTY(QString revision MEMBER revision CONSTANT)
    Q_PROPERTY(QString warning MEMBER warning CONSTANT)

public:
    RecoveryStepRow backup;
    QList<RecoveryStepRow> steps;
    QStringList notes;
    QString directory;  // where the commands must run
    QString revision;   // after the recovery; empty if it cannot be predicted
    QString warning;    // says which entries the option discards
    friend bool operator==(const RecoveryPlan&, const RecoveryPlan&) = default;
};

std::vector<RecoveryOptionRow> recoveryOptionRows(const inspect::PostMortemReport& report);
RecoveryPlan recoveryPlan(const inspect::PostMortemReport& report, const inspect::RecoveryOption& option);

}  // namespace raftarium::gui
