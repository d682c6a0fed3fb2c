// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseHost owns the exercise runner and the grade book, and shows their clusters and recordings in the window. The
// user's own cluster is closed in the meantime and reopened afterward. Use it on the GUI thread.
#pragma once

#include "gui/app/content/window_content.h"
#include "gui/teaching/exercises/student/exercise_runner.h"
#include "gui/teaching/exercises/teacher/grade_book.h"

#include <QObject>

#include <memory>
#include <optional>

namespace raftarium::gui {

class ExerciseHost : public QObject {
public:
    // `store` may be null. The other arguments must outlive this.
    ExerciseHost(Session& session, WindowContent& content, std::unique_ptr<QSettings> store);

    ExerciseRunner& runner() { return m_runner; }
    GradeBook& grades() { return m_grades; }
    void retranslate();

private:
    bool hasStudent() { return m_runner.active() || m_runner.puzzle()->active(); }
    void takeWindow(const QString& title);
    void showCluster(const QString& cluster);
    base::Status showRecording(const QString& title, const QString& file, observe::TimeNs atNs);
    void showEndOfAttempt(const QString& recording, observe::TimeNs endNs);
    void pauseAt(observe::TimeNs atNs);

    Session& m_session;
    WindowContent& m_content;
    ExerciseRunner m_runner;
    GradeBook m_grades;
    QString m_recording;  // the file that is being replayed
    std::optional<observe::TimeNs> m_pendingSeekNs;
};

}  // namespace raftarium::gui
