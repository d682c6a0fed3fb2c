// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeBook grades a folder or zip archive of submissions in the background, exports the grades, and asks the window to
// replay the moment at which a student reached a goal. The table is kept until other submissions are graded.
#pragma once

#include "gui/session/models/latest_task.h"
#include "gui/teaching/exercises/file_saver.h"
#include "gui/teaching/exercises/teacher/grade_table.h"

#include <QObject>
#include <QTemporaryDir>
#include <QTimer>

#include <atomic>
#include <memory>

namespace raftarium::gui {

class GradeBook : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("created by the application")
    Q_PROPERTY(View view READ view NOTIFY changed)
    Q_PROPERTY(State state READ state NOTIFY changed)
    Q_PROPERTY(QString path READ path NOTIFY changed)
    Q_PROPERTY(QString exercise READ exercise NOTIFY changed)            // a name or file; empty to detect it
    Q_PROPERTY(QString exerciseTitle READ exerciseTitle NOTIFY changed)  // of that exercise
    Q_PROPERTY(QString error READ error NOTIFY changed)                  // of the last attempt to grade or replay
    Q_PROPERTY(int done READ done NOTIFY progressChanged)
    Q_PROPERTY(int total READ total NOTIFY progressChanged)
    Q_PROPERTY(raftarium::gui::GradeTable* table READ table CONSTANT)
    Q_PROPERTY(raftarium::gui::FileSaver* csv READ csv CONSTANT)
    // These describe the submission that is being replayed.
    Q_PROPERTY(raftarium::gui::GradeRow replayed READ replayed NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* replayedGoals READ replayedGoals CONSTANT)  // of GoalRow
    Q_PROPERTY(int replayedGoal READ replayedGoal NOTIFY changed)                // -1 for the start of the attempt

public:
    enum View { Closed, Table, Replay };
    Q_ENUM(View)
    enum State { Empty, Grading, Canceled, NoSubmissions, Graded };
    Q_ENUM(State)

    GradeBook();
    ~GradeBook() override;

    // If the path or the exercise is invalid, this sets error() and keeps the previous grades.
    Q_INVOKABLE void grade(const QString& path, const QString& exercise);
    Q_INVOKABLE void cancel();
    Q_INVOKABLE void replay(int number, int goal);  // a goal that was not reached means the start of the attempt
    Q_INVOKABLE void showTable();
    Q_INVOKABLE void close();
    void dropReplay();  // the window shows something else now
    void reportError(const QString& error);
    void retranslate();

    View view() const { return m_view; }
    State state() const { return m_state; }
    const QString& path() const { return m_path; }
    const QString& exercise() const { return m_exercise; }
    QString exerciseTitle() const { return localized(m_exerciseTitle); }
    const QString& error() const { return m_error; }
    int done() const { return m_job ? m_job->done.load() : 0; }
    int total() const { return m_job ? m_job->total.load() : 0; }
    GradeTable* table() { return &m_table; }
    FileSaver* csv() { return &m_csv; }
    GradeRow replayed() const { return m_replayed < 0 ? GradeRow() : m_table.rowOf(m_replayed); }
    Rows* replayedGoals() { return &m_replayedGoals; }
    int replayedGoal() const { return m_replayedGoal; }

signals:
    void changed();
    void progressChanged();
    void graded();
    void replayRequested(const QString& title, const QString& recording, qint64 atNs);
    void closed();

private:
    struct Job {
        std::atomic<int> done = 0, total = 0;
        std::atomic<bool> canceled = false;
    };
    void startJob(std::optional<exercise::Exercise> assigned);
    void endJob(State state);
    void showReplay(int number, int goal, const QString& recording);
    FileSaver::Content csvContent() const;

    View m_view = Closed;
    State m_state = Empty;
    QString m_path, m_exercise, m_error;
    base::LocalizedText m_exerciseTitle;
    std::shared_ptr<Job> m_job;
    QTimer m_progressTimer;
    GradeTable m_table;
    FileSaver m_csv;
    std::shared_ptr<QTemporaryDir> m_replayFolder;  // holds a copy of the replayed recording
    RowModel<GoalRow> m_replayedGoals;
    int m_replayed = -1, m_replayedGoal = -1;
    LatestTask m_replayCopy;
};

}  // namespace raftarium::gui
