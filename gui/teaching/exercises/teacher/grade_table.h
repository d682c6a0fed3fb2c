// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeTable presents a class's grades as sortable rows, with a summary.
#pragma once

#include "cluster/teaching/exercise/grade.h"
#include "gui/session/models/row_model.h"
#include "gui/teaching/exercises/exercise_rows.h"

#include <QObject>

#include <memory>
#include <optional>
#include <vector>

namespace raftarium::gui {

struct GradeRow {
    Q_GADGET
    QML_VALUE_TYPE(gradeRow)
    Q_PROPERTY(int number MEMBER number CONSTANT)  // identifies the submission regardless of the sort order
    Q_PROPERTY(QString student MEMBER student CONSTANT)
    Q_PROPERTY(QString file MEMBER file CONSTANT)  // relative to the graded folder or archive
    Q_PROPERTY(QString exercise MEMBER exercise CONSTANT)
    Q_PROPERTY(QString result MEMBER result CONSTANT)  // the first missed goal, or the reason for rejection
    Q_PROPERTY(QString copyOf MEMBER copyOf CONSTANT)
    Q_PROPERTY(int points MEMBER points CONSTANT)
    Q_PROPERTY(int pointsMax MEMBER pointsMax CONSTANT)
    Q_PROPERTY(int goalCount MEMBER goalCount CONSTANT)        // 0 if the submission was rejected
    Q_PROPERTY(int goalsReached MEMBER goalsReached CONSTANT)  // goals are reached in order
    Q_PROPERTY(bool rejected MEMBER rejected CONSTANT)
    Q_PROPERTY(bool skipped MEMBER skipped CONSTANT)  // an unrelated file, which the summary does not count

public:
    int number = 0;
    QString student, file, exercise, result, copyOf;
    int points = 0, pointsMax = 0, goalCount = 0, goalsReached = 0;
    bool rejected = false, skipped = false;
    friend bool operator==(const GradeRow&, const GradeRow&) = default;
};

struct GoalSummary {
    Q_GADGET
    QML_VALUE_TYPE(goalSummary)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(int reachedBy MEMBER reachedBy CONSTANT)  // a number of submissions

public:
    QString text;
    int reachedBy = 0;
    friend bool operator==(const GoalSummary&, const GoalSummary&) = default;
};

struct ClassSummary {
    Q_GADGET
    QML_VALUE_TYPE(classSummary)
    Q_PROPERTY(int submissions MEMBER submissions CONSTANT)
    Q_PROPERTY(int passed MEMBER passed CONSTANT)
    Q_PROPERTY(int incomplete MEMBER incomplete CONSTANT)
    Q_PROPERTY(int rejected MEMBER rejected CONSTANT)
    Q_PROPERTY(int copies MEMBER copies CONSTANT)
    Q_PROPERTY(int averagePercent MEMBER averagePercent CONSTANT)  // a rejected submission counts as 0
    Q_PROPERTY(int goalsMax MEMBER goalsMax CONSTANT)
    Q_PROPERTY(bool mixed MEMBER mixed CONSTANT)  // the submissions belong to several exercises

public:
    int submissions = 0, passed = 0, incomplete = 0, rejected = 0, copies = 0, averagePercent = 0, goalsMax = 0;
    bool mixed = false;
    friend bool operator==(const ClassSummary&, const ClassSummary&) = default;
};

class GradeTable : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the grade book")
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)    // of GradeRow
    Q_PROPERTY(raftarium::gui::Rows* goals READ goals CONSTANT)  // of GoalSummary; empty if the exercises are mixed
    Q_PROPERTY(raftarium::gui::ClassSummary summary READ summary NOTIFY changed)
    Q_PROPERTY(int sortColumn READ sortColumn NOTIFY changed)
    Q_PROPERTY(bool descending READ descending NOTIFY changed)

public:
    enum Column { Student, File, ExerciseName, Points, Goals, Result, CopyOf };
    Q_ENUM(Column)
    using Grades = std::vector<exercise::Grade>;

    // `root` is the path that was graded, and `assigned` is the exercise that it was graded against, if any.
    void show(Grades grades, const QString& root, std::optional<exercise::Exercise> assigned);
    void refresh();
    Q_INVOKABLE void sortBy(int column);  // choosing the same column again reverses the order

    const std::shared_ptr<const Grades>& grades() const { return m_grades; }  // indexed by GradeRow::number
    GradeRow rowOf(int number) const;
    const std::vector<GradeRow>& sortedRows() const { return m_rows.rows(); }
    Rows* rows() { return &m_rows; }
    Rows* goals() { return &m_goals; }
    const ClassSummary& summary() const { return m_summary; }
    int sortColumn() const { return m_sortColumn; }
    bool descending() const { return m_descending; }

signals:
    void changed();

private:
    QString relativeName(const std::string& file) const;
    void sort(std::vector<GradeRow>& rows) const;
    void summarize();

    std::shared_ptr<const Grades> m_grades = std::make_shared<Grades>();
    QString m_root;
    std::optional<exercise::Exercise> m_assigned;
    RowModel<GradeRow> m_rows;
    RowModel<GoalSummary> m_goals;
    ClassSummary m_summary;
    int m_sortColumn = Student;
    bool m_descending = false;
};

}  // namespace raftarium::gui
