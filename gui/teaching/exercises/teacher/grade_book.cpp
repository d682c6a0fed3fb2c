// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/teacher/grade_book.h"

#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/results.h"
#include "cluster/teaching/exercise/submissions.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/language.h"
#include "gui/session/models/text/say.h"

#include <QDir>
#include <QFileInfo>

namespace raftarium::gui {
namespace {

constexpr int kGradingProgressMs = 100;
const QString kReplayCopy = QStringLiteral("submission.raftrace");

}  // namespace

GradeBook::GradeBook() : m_csv([this] { return csvContent(); }) {
    m_progressTimer.setInterval(kGradingProgressMs);
    connect(&m_progressTimer, &QTimer::timeout, this, &GradeBook::progressChanged);
}

GradeBook::~GradeBook() {
    if (m_job) m_job->canceled = true;
}

void GradeBook::grade(const QString& path, const QString& exercise) {
    const QFileInfo submissions(path);
    if (!submissions.exists()) return reportError(tr("%1 does not exist.").arg(path));
    std::optional<exercise::Exercise> assigned;
    if (!exercise.isEmpty()) {
        auto found = exercise::findExercise(exercise.toStdString());
        if (!found) return reportError(say(found.error()));
        assigned = std::move(*found);
    }
    cancel();
    m_path = QDir::cleanPath(submissions.absoluteFilePath());
    m_exercise = exercise;
    m_exerciseTitle = assigned ? assigned->title : base::LocalizedText();
    m_replayed = -1;
    m_table.show({}, m_path, {});
    m_csv.reset(QFileInfo(m_path).completeBaseName() + QStringLiteral("-grades.csv"));
    startJob(std::move(assigned));
    showTable();
}

void GradeBook::startJob(std::optional<exercise::Exercise> assigned) {
    m_job = std::make_shared<Job>();
    m_state = Grading;
    m_progressTimer.start();
    emit progressChanged();
    onPool(
        this,
        [job = m_job, path = m_path.toStdString(), assigned] {
            exercise::GradeOptions options;
            options.exercise = assigned ? &*assigned : nullptr;
            options.stopRequested = [job] { return job->canceled.load(); };
            options.onProgress = [job](std::size_t done, std::size_t total) {
                job->done = static_cast<int>(done);
                job->total = static_cast<int>(total);
            };
            return exercise::gradeSubmissions({path}, options);
        },
        [this, job = m_job, assigned](GradeTable::Grades grades) {
            if (job->canceled) return;
            // The library reports an empty folder as one rejected submission.
            const bool empty =
                grades.size() == 1 && QFileInfo(m_path).isDir() && grades.front().file == m_path.toStdString();
            if (empty) m_error = QDir(m_path).isReadable() ? QString() : localized(grades.front().rejection);
            if (!empty) m_table.show(std::move(grades), m_path, assigned);
            endJob(empty ? NoSubmissions : Graded);
            emit graded();
        });
}

void GradeBook::endJob(State state) {
    m_job.reset();
    m_progressTimer.stop();
    m_state = state;
    emit changed();
}

void GradeBook::cancel() {
    if (!m_job) return;
    m_job->canceled = true;
    endJob(Canceled);
}

void GradeBook::replay(int number, int goal) {
    if (number < 0 || number >= std::ssize(*m_table.grades()) || m_table.rowOf(number).rejected) return;
    m_replayCopy.cancel();
    if (m_view == Replay && number == m_replayed)
        return showReplay(number, goal, m_replayFolder->filePath(kReplayCopy));
    // The recording may be inside a zip archive, so the window replays a copy.
    const auto folder = std::make_shared<QTemporaryDir>();
    if (!folder->isValid()) return reportError(folder->errorString());
    m_replayCopy.run(
        this,
        [folder, path = m_path.toStdString(), file = m_table.grades()->at(static_cast<std::size_t>(number)).file] {
            return exercise::copySubmission({path}, file, folder->filePath(kReplayCopy).toStdString());
        },
        [this, folder, number, goal](const base::Status& copied) {
            if (!copied) return reportError(tr("The recording cannot be opened: %1").arg(say(copied.error())));
            m_replayFolder = folder;
            showReplay(number, goal, folder->filePath(kReplayCopy));
        });
}

void GradeBook::showReplay(int number, int goal, const QString& recording) {
    const exercise::Grade& grade = m_table.grades()->at(static_cast<std::size_t>(number));
    const GradeRow row = m_table.rowOf(number);
    const bool reached = goal >= 0 && goal < row.goalsReached;
    m_replayed = number;
    m_replayedGoal = reached ? goal : -1;
    m_replayedGoals.show(goalRows(grade.goals));
    m_error.clear();
    m_view = Replay;
    emit changed();
    emit replayRequested(row.student.isEmpty() ? row.file : row.student, recording,
                         reached ? grade.goals[static_cast<std::size_t>(goal)].reachedNs : grade.seal.startNs);
}

void GradeBook::showTable() { reportError({}); }

void GradeBook::reportError(const QString& error) {
    m_replayCopy.cancel();
    m_error = error;
    m_view = Table;
    emit changed();
}

void GradeBook::close() {
    cancel();
    m_replayCopy.cancel();
    m_view = Closed;
    emit changed();
    emit closed();
}

void GradeBook::dropReplay() {
    if (m_view != Replay) return;
    m_view = Closed;
    emit changed();
}

void GradeBook::retranslate() {
    m_table.refresh();
    if (m_replayed >= 0)
        m_replayedGoals.show(goalRows(m_table.grades()->at(static_cast<std::size_t>(m_replayed)).goals));
    emit changed();
}

FileSaver::Content GradeBook::csvContent() const {
    return [grades = m_table.grades(),
            language = Language::current().toStdString()](const QString& path) -> base::Result<std::string> {
        if (exercise::mayBeSubmission(path.toStdString()))
            return base::sayError(
                base::Errc::invalidArgument,
                {RAFTARIUM_TEXT("Exercises", "This file looks like a submission. Choose another name."), {}});
        return exercise::resultsCsv(*grades, language);
    };
}

}  // namespace raftarium::gui
