// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/teacher/grade_table.h"

#include "cluster/teaching/exercise/exercise_file.h"
#include "gui/session/models/text/language.h"

#include <QCollator>

#include <cmath>
#include <set>

namespace raftarium::gui {
namespace {

const QString& columnText(const GradeRow& row, int column) {
    if (column == GradeTable::Student) return row.student;
    if (column == GradeTable::ExerciseName) return row.exercise;
    if (column == GradeTable::Result) return row.result;
    return column == GradeTable::CopyOf ? row.copyOf : row.file;
}

std::vector<GoalSummary> summarizeGoals(const exercise::Exercise& assigned, const std::vector<GradeRow>& rows) {
    exercise::GradeOptions options;
    options.exercise = &assigned;
    std::vector<GoalSummary> goals;
    // A rejected submission has the goals' texts without any one student's values.
    for (const GoalRow& goal : goalRows(exercise::rejectSubmission({}, {}, options).goals)) {
        const auto reached = [index = std::ssize(goals)](const GradeRow& row) { return row.goalsReached > index; };
        goals.push_back({goal.text, static_cast<int>(std::ranges::count_if(rows, reached))});
    }
    return goals;
}

}  // namespace

void GradeTable::show(Grades grades, const QString& root, std::optional<exercise::Exercise> assigned) {
    m_grades = std::make_shared<const Grades>(std::move(grades));
    m_root = root;
    m_assigned = std::move(assigned);
    refresh();
}

void GradeTable::sortBy(int column) {
    m_descending = column == m_sortColumn && !m_descending;
    m_sortColumn = column;
    refresh();
}

QString GradeTable::relativeName(const std::string& file) const {
    const QString name = singleLine(file), root = singleLine(m_root.toStdString());
    return name.startsWith(root + u'/') ? name.mid(root.size() + 1) : name.section(u'/', -1);
}

GradeRow GradeTable::rowOf(int number) const {
    const exercise::Grade& grade = m_grades->at(static_cast<std::size_t>(number));
    GradeRow row;
    row.number = number;
    row.student = singleLine(grade.seal.student);
    row.file = relativeName(grade.file);
    row.exercise = singleLine(grade.exercise);
    row.result = singleLine(localized(grade.reason()).toStdString());
    row.copyOf = relativeName(grade.copyOf);
    row.points = grade.points();
    row.pointsMax = grade.pointsMax();
    row.skipped = grade.skipped;
    row.rejected = !grade.rejection.empty();
    row.goalCount = row.rejected ? 0 : static_cast<int>(grade.goals.size());
    row.goalsReached = static_cast<int>(std::ranges::count(grade.goals, true, &exercise::GoalResult::reached));
    // The library's message for this case names a command-line option.
    if (row.rejected && grade.goals.empty() && !grade.seal.fingerprint.empty())
        row.result = tr("“%1” is not a built-in exercise. Choose its file in the Exercise menu.").arg(row.exercise);
    return row;
}

// Empty cells and unrelated files come last in both directions.
void GradeTable::sort(std::vector<GradeRow>& rows) const {
    QCollator collator{QLocale(Language::current())};
    collator.setNumericMode(true);
    std::ranges::stable_sort(rows, [&](const GradeRow& a, const GradeRow& b) {
        if (a.skipped != b.skipped) return b.skipped;
        int order = m_sortColumn == Points ? a.points - b.points : a.goalsReached - b.goalsReached;
        if (m_sortColumn != Points && m_sortColumn != Goals) {
            const QString &first = columnText(a, m_sortColumn), &second = columnText(b, m_sortColumn);
            if (first.isEmpty() != second.isEmpty()) return second.isEmpty();
            order = collator.compare(first, second);
        }
        return m_descending ? order > 0 : order < 0;
    });
}

void GradeTable::summarize() {
    m_summary = {};
    std::set<QString> exercises;
    double percentSum = 0;
    for (const GradeRow& row : m_rows.rows()) {
        if (row.skipped) continue;
        ++m_summary.submissions;
        m_summary.copies += row.copyOf.isEmpty() ? 0 : 1;
        if (row.rejected) {
            ++m_summary.rejected;
            continue;
        }
        ++(row.goalsReached == row.goalCount ? m_summary.passed : m_summary.incomplete);
        m_summary.goalsMax = std::max(m_summary.goalsMax, row.goalCount);
        percentSum += 100.0 * row.points / std::max(row.pointsMax, 1);
        exercises.insert(row.exercise);
    }
    m_summary.averagePercent = static_cast<int>(std::lround(percentSum / std::max(m_summary.submissions, 1)));
    m_summary.mixed = exercises.size() > 1;
    std::vector<GoalSummary> goals;
    if (exercises.size() == 1) {
        const auto assigned = m_assigned ? *m_assigned : exercise::builtInExercise(exercises.begin()->toStdString());
        if (assigned) goals = summarizeGoals(*assigned, m_rows.rows());
    }
    m_goals.show(std::move(goals));
}

void GradeTable::refresh() {
    std::vector<GradeRow> rows;
    rows.reserve(m_grades->size());
    for (int number = 0; number < std::ssize(*m_grades); ++number) rows.push_back(rowOf(number));
    sort(rows);
    m_rows.show(std::move(rows));
    summarize();
    emit changed();
}

}  // namespace raftarium::gui
