// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseHost owns the exercise runner and the grade book, and shows their clusters and recordings in the window. The
// user's own cluster is closed in the meantime and reopened afterward. Use it on the GUI thread.
#pragma once

#include "gui/app/cluster_link.h"
#include "gui/app/cluster_opener.h"
#include "gui/app/lesson_cluster.h"
#include "gui/exercises/student/exercise_runner.h"
#include "gui/exercises/teacher/grade_book.h"

#include <QObject>

#include <memory>
#include <optional>

namespace raftarium::gui {

class ExerciseHost : public QObject {
public:
    struct Parts {
        Session& session;
        ClusterOpener& opener;
        ClusterLink& link;
        LessonCluster& lessons;
    };

    // `home` is opened afterward if no cluster was open before. `store` may be null. The parts must outlive this.
    ExerciseHost(const Parts& parts, OpenRequest home, std::unique_ptr<QSettings> store);

    ExerciseRunner& runner() { return m_runner; }
    GradeBook& grades() { return m_grades; }
    void retranslate();

private:
    void takeWindow(const QString& title);
    void showCluster(const QString& cluster);
    base::Status showRecording(const QString& title, const QString& file, observe::TimeNs atNs);
    void showEndOfAttempt(const QString& recording, observe::TimeNs endNs);
    void pauseAt(observe::TimeNs atNs);
    void onOtherContent();
    void returnHome();

    const Parts m_parts;
    OpenRequest m_home;
    ExerciseRunner m_runner;
    GradeBook m_grades;
    std::optional<QString> m_shown;  // the session's name while it shows an exercise or a submission
    QString m_recording;             // the file that is being replayed
    std::optional<observe::TimeNs> m_pendingSeekNs;
    bool m_switching = false;  // this object is changing what the session shows
};

}  // namespace raftarium::gui
