// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A DiagnosisRow presents the prediction of whether one member will start, in the current language.
#pragma once

#include "cluster/inspect/postmortem/report.h"

#include <QObject>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct DiagnosisRow {
    Q_GADGET
    QML_VALUE_TYPE(diagnosisRow)
    Q_PROPERTY(QString headline MEMBER headline CONSTANT)
    Q_PROPERTY(QString details MEMBER details CONSTANT)
    Q_PROPERTY(QString location MEMBER location CONSTANT)
    Q_PROPERTY(QString expectedError MEMBER expectedError CONSTANT)
    Q_PROPERTY(QStringList failed MEMBER failed CONSTANT)
    Q_PROPERTY(QStringList passed MEMBER passed CONSTANT)
    Q_PROPERTY(QStringList notChecked MEMBER notChecked CONSTANT)
    Q_PROPERTY(bool sound MEMBER sound CONSTANT)
    Q_PROPERTY(bool fails MEMBER fails CONSTANT)

public:
    QString headline;  // escaped for Text.StyledText
    QString details, location, expectedError;
    QStringList failed, passed, notChecked;
    bool sound = false, fails = false;
    friend bool operator==(const DiagnosisRow&, const DiagnosisRow&) = default;
};

std::vector<DiagnosisRow> diagnosisRows(const inspect::PostMortemReport& report);

}  // namespace raftarium::gui
