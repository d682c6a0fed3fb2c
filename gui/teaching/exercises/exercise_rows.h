// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the rows that both the student's task panel and the teacher's grade book show.
#pragma once

#include "cluster/common/base/localized_text.h"

#include <QList>
#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

#include <string>
#include <vector>

namespace raftarium::exercise {
struct GoalResult;
}

namespace raftarium::gui {

struct GoalRow {
    Q_GADGET
    QML_VALUE_TYPE(goalRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString reason MEMBER reason CONSTANT)  // when the goal was reached, or why it was not
    Q_PROPERTY(int points MEMBER points CONSTANT)
    Q_PROPERTY(bool reached MEMBER reached CONSTANT)

public:
    QString text, reason;
    int points = 0;
    bool reached = false;
    friend bool operator==(const GoalRow&, const GoalRow&) = default;
};

struct ExerciseChoice {
    Q_GADGET
    QML_VALUE_TYPE(exerciseChoice)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(bool isPuzzle MEMBER isPuzzle CONSTANT)

public:
    QString name, title;
    bool isPuzzle = false;
    friend bool operator==(const ExerciseChoice&, const ExerciseChoice&) = default;
};

// These functions return text in the app's current language.
QString localized(const base::LocalizedText& text);
std::vector<GoalRow> goalRows(const std::vector<exercise::GoalResult>& goals);
std::vector<ExerciseChoice> builtInExerciseChoices();

// Students choose their own names and file names. This turns such text into one line of bounded length, without
// control characters or characters that reverse the text around them.
QString singleLine(const std::string& text);

}  // namespace raftarium::gui
