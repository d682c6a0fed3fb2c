// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/exercise_rows.h"

#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/grader.h"
#include "gui/session/models/text/language.h"

namespace raftarium::gui {

QString localized(const base::LocalizedText& text) {
    return QString::fromStdString(text.in(Language::current().toStdString()));
}

std::vector<GoalRow> goalRows(const std::vector<exercise::GoalResult>& goals) {
    std::vector<GoalRow> rows;
    rows.reserve(goals.size());
    for (const exercise::GoalResult& goal : goals)
        rows.push_back({localized(goal.goal), localized(goal.reason), goal.points, goal.reached});
    return rows;
}

std::vector<ExerciseChoice> builtInExerciseChoices() {
    std::vector<ExerciseChoice> choices;
    for (const exercise::Exercise& one : exercise::builtInExercises())
        choices.push_back({QString::fromStdString(one.name), localized(one.title), one.puzzle.has_value()});
    return choices;
}

QString singleLine(const std::string& text) {
    constexpr qsizetype kLengthMax = 1000;
    QString line = QString::fromStdString(text).left(kLengthMax);
    for (QChar& character : line)
        if (character.category() == QChar::Other_Control || character.category() == QChar::Other_Format)
            character = u' ';
    return line.simplified();
}

}  // namespace raftarium::gui
