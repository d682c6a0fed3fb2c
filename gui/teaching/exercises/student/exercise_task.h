// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseTask presents the progress of an attempt to the student: the task, goals, hints and connection details.
#pragma once

#include "cluster/teaching/exercise/progress.h"
#include "gui/session/models/row_model.h"
#include "gui/teaching/exercises/exercise_rows.h"

#include <QObject>
#include <QStringList>

namespace raftarium::gui {

class ExerciseTask : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the exercise runner")
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString text READ text NOTIFY changed)
    Q_PROPERTY(QString student READ student NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* goals READ goals CONSTANT)  // of GoalRow
    Q_PROPERTY(int goalsReached READ goalsReached NOTIFY changed)
    Q_PROPERTY(int points READ points NOTIFY changed)
    Q_PROPERTY(int pointsMax READ pointsMax NOTIFY changed)
    Q_PROPERTY(QString forbidden READ forbidden NOTIFY changed)  // the forbidden commands, separated by commas
    Q_PROPERTY(QString violation READ violation NOTIFY changed)
    Q_PROPERTY(QStringList hints READ hints NOTIFY changed)  // only those that the student has asked for
    Q_PROPERTY(int hintsShown READ hintsShown NOTIFY changed)
    Q_PROPERTY(int hintCount READ hintCount NOTIFY changed)
    // A shell command that points etcdctl and raftariumctl at the cluster.
    Q_PROPERTY(QString connection READ connection NOTIFY changed)
    Q_PROPERTY(QString recording READ recording NOTIFY changed)

public:
    void show(exercise::Progress progress);
    void hideHints() { m_hintsShown = 0; }
    void retranslate();
    const exercise::Progress& progress() const { return m_progress; }

    Q_INVOKABLE void showHint();
    Q_INVOKABLE bool openTerminal() const;  // false if no terminal program could be started

    QString title() const { return localized(m_progress.title); }
    QString text() const { return localized(m_progress.task); }
    QString student() const { return singleLine(m_progress.seal.student); }
    Rows* goals() { return &m_goals; }
    int goalsReached() const;
    int points() const;
    int pointsMax() const;
    QString forbidden() const;
    QString violation() const { return localized(m_progress.violation); }
    QStringList hints() const;
    int hintsShown() const { return std::min(m_hintsShown, hintCount()); }
    int hintCount() const { return static_cast<int>(m_progress.hints.size()); }
    QString connection() const { return QString::fromStdString(m_connection); }
    QString recording() const { return QString::fromStdString(m_progress.recording); }

signals:
    void changed();

private:
    exercise::Progress m_progress;
    RowModel<GoalRow> m_goals;
    std::string m_connection;
    int m_hintsShown = 0;
};

}  // namespace raftarium::gui
