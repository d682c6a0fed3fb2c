// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseHost owns the exercise runner and the grade book, and shows their clusters and recordings in the window. Use
// it on the GUI thread.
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
    // `store` may be null. `content` must outlive this.
    ExerciseHost(WindowContent& content, std::unique_ptr<QSettings> store);

    ExerciseRunner& runner() { return m_runner; }
    GradeBook& grades() { return m_grades; }
    void retranslate();

private:
    void showCluster(const QString& cluster);
    base::Status showRecording(WindowContent::Mode mode, const QString& title, const QString& file,
                               observe::TimeNs atNs);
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
