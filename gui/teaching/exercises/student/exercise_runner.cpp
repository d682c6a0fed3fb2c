// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/student/exercise_runner.h"

#include "cluster/teaching/exercise/exercise_file.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"
#include "gui/teaching/exercises/student/running_attempt.h"
#include "gui/teaching/exercises/student/submission_file.h"

#include <QFileInfo>

namespace raftarium::gui {
namespace {

using AttemptPhase = exercise::Progress::Phase;

constexpr int kProgressPollMs = 200;

// If the terminal that ran the attempt was killed, this seals the recording in its place.
base::Result<exercise::Progress> currentProgress(const std::string& cluster) {
    auto progress = exercise::readProgress(cluster);
    if (progress && progress->phase == AttemptPhase::finished) exercise::recoverAttempts();
    return progress;
}

base::Result<std::string> sealedRecording(const exercise::Progress& progress, const QString& destination) {
    if (QFileInfo(destination) == QFileInfo(QString::fromStdString(progress.recording)))
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Exercises", "Your attempt is recorded in this file. Choose another name."), {}});
    return submissionBytes([&](const std::string& path) { return exercise::saveSubmission(progress, path); });
}

}  // namespace

ExerciseRunner::ExerciseRunner(std::unique_ptr<QSettings> store)
    : m_profile(std::move(store)), m_submission([this] { return submissionContent(); }), m_puzzle(m_profile) {
    connect(&m_puzzle, &PuzzlePlayer::completed, this, &ExerciseRunner::completedChanged);
    connect(&m_puzzle, &PuzzlePlayer::failed, this, &ExerciseRunner::onAttemptEnded);
    m_pollTimer.setSingleShot(true);
    m_pollTimer.setInterval(kProgressPollMs);
    connect(&m_pollTimer, &QTimer::timeout, this, &ExerciseRunner::poll);
    connect(&m_submission, &FileSaver::changed, this, [this] {
        if (m_submission.saved()) m_savedPoints = m_savingPoints;
        emit changed();
    });
    retranslate();
}

ExerciseRunner::State ExerciseRunner::state() const {
    const exercise::Progress& progress = m_task.progress();
    if (!m_active) return Idle;
    if (progress.phase == AttemptPhase::preparing) return Preparing;
    if (progress.phase == AttemptPhase::working) return Working;
    if (progress.passed()) return Passed;
    return progress.violation.empty() ? Stopped : Violated;
}

bool ExerciseRunner::unsaved() const {
    if (!m_active || external() || state() == Preparing) return false;
    return m_task.points() > m_savedPoints && (state() == Working || m_task.points() > 0);
}

// The list is filled on first use, because that parses every exercise.
Rows* ExerciseRunner::builtIn() {
    if (m_builtIn.rowCount() == 0) m_builtIn.show(builtInExerciseChoices());
    return &m_builtIn;
}

void ExerciseRunner::retranslate() {
    if (m_builtIn.rowCount() > 0) m_builtIn.show(builtInExerciseChoices());
    m_task.retranslate();
    m_puzzle.retranslate();
}

void ExerciseRunner::open(const QString& nameOrFile) {
    if (const base::Status opened = tryOpen(nameOrFile); !opened) emit failed(say(opened.error()));
}

base::Status ExerciseRunner::tryOpen(const QString& nameOrFile) {
    auto found = exercise::findExercise(nameOrFile.toStdString());
    if (!found) return found.error();
    m_source = nameOrFile;
    if (found->puzzle) {
        startPuzzle(std::move(*found));
    } else if (student().isEmpty()) {
        m_pending = std::move(*found);
        emit changed();
    } else {
        m_task.hideHints();
        start(std::move(*found));
    }
    return {};
}

void ExerciseRunner::setStudent(const QString& name) {
    const QString trimmed = name.trimmed();
    if (trimmed.isEmpty() || trimmed == student()) return;
    m_profile.setName(trimmed);
    if (auto pending = std::exchange(m_pending, std::nullopt))
        start(std::move(*pending));
    else
        startOver();
    emit changed();
}

void ExerciseRunner::cancelName() {
    if (!std::exchange(m_pending, std::nullopt)) return;
    emit changed();
    if (!m_active && !m_puzzle.active()) emit left();
}

void ExerciseRunner::startOver() {
    if (m_exercise) start(*m_exercise);
}

void ExerciseRunner::begin(const base::LocalizedText& title) {
    emit preparing(localized(title), false);  // first, so that the window does not show the old cluster being killed
    endAttempt();
    m_puzzle.close();
    m_active = true;
    exercise::Progress progress;
    progress.title = title;
    m_task.show(std::move(progress));
}

void ExerciseRunner::start(exercise::Exercise exercise) {
    begin(exercise.title);
    m_exercise = exercise;
    m_attempt = new RunningAttempt(std::move(exercise), student(), this);
    connect(m_attempt, &RunningAttempt::progressed, this, &ExerciseRunner::update);
    connect(m_attempt, &RunningAttempt::ended, this, &ExerciseRunner::onAttemptEnded);
    connect(m_attempt, &RunningAttempt::ended, m_attempt, &QObject::deleteLater);
    emit changed();
}

// A puzzle needs the student's name only for a submission.
void ExerciseRunner::startPuzzle(exercise::Exercise exercise) {
    emit preparing(localized(exercise.title), true);
    endAttempt();
    m_puzzle.open(std::move(exercise));
    emit changed();
}

bool ExerciseRunner::isExerciseCluster(const std::string& cluster) { return exercise::readProgress(cluster).ok(); }

void ExerciseRunner::follow(const std::string& cluster) {
    if (m_active && cluster == m_task.progress().cluster) return;
    const auto progress = exercise::readProgress(cluster);
    m_task.hideHints();
    m_source = progress ? QString::fromStdString(progress->seal.exercise) : QString();
    begin(progress ? progress->title : base::LocalizedText());
    m_followed = cluster;
    emit changed();
    poll();
}

void ExerciseRunner::poll() {
    m_progressRead.run(
        this, [cluster = m_followed] { return currentProgress(cluster); },
        [this](base::Result<exercise::Progress> progress) {
            if (!progress) return onAttemptEnded(say(progress.error()));
            const bool finished = progress->phase == AttemptPhase::finished;
            update(std::move(*progress));
            if (finished)
                showRecording();
            else
                m_pollTimer.start();
        });
}

void ExerciseRunner::update(exercise::Progress progress) {
    const bool prepared = state() == Preparing && progress.phase != AttemptPhase::preparing;
    const QString name = QString::fromStdString(progress.seal.exercise);
    m_task.show(std::move(progress));
    if (prepared) m_submission.reset(submissionFileName(name, m_task.student()));
    if (prepared && state() == Working) {
        m_clusterRunning = true;
        emit clusterReady(QString::fromStdString(m_task.progress().cluster));
    }
    if (state() == Passed) {
        m_profile.addCompleted(name);
        emit completedChanged();
    }
    emit changed();
}

void ExerciseRunner::onAttemptEnded(const QString& error) {
    m_attempt = nullptr;
    if (error.isEmpty()) return showRecording();
    leave();
    emit failed(error);
}

void ExerciseRunner::showRecording() {
    m_clusterRunning = false;
    emit clusterEnded(m_task.recording(), m_task.progress().endNs);
    emit changed();
}

void ExerciseRunner::endAttempt() {
    if (unsaved()) emit attemptKept(m_task.recording());
    if (RunningAttempt* const attempt = std::exchange(m_attempt, nullptr)) {
        attempt->disconnect(this);
        attempt->stop();
    }
    m_progressRead.cancel();
    m_pollTimer.stop();
    m_followed.clear();
    m_exercise.reset();
    m_active = m_clusterRunning = false;
    m_savedPoints = -1;
    m_submission.reset({});
}

void ExerciseRunner::leave() {
    if (!m_active && !m_puzzle.active()) return;
    emit left();
    drop();
}

void ExerciseRunner::drop() {
    m_puzzle.close();
    if (!m_active) return;
    endAttempt();
    emit changed();
}

void ExerciseRunner::shutDown() {
    if (unsaved() && m_task.points() > 0) m_profile.setUnsavedRecording(m_task.recording());
    drop();
    m_puzzle.awaitCleanup();
    qDeleteAll(findChildren<RunningAttempt*>());
}

void ExerciseRunner::findUnsavedAttempt() {
    onPool(this, exercise::recoverAttempts, [this](const std::vector<exercise::Progress>& recovered) {
        QString file = m_profile.takeUnsavedRecording();
        if (!recovered.empty()) file = QString::fromStdString(recovered.back().recording);
        if (QFileInfo::exists(file)) emit unsavedAttemptFound(file);
    });
}

FileSaver::Content ExerciseRunner::submissionContent() {
    m_savingPoints = m_task.points();
    return [progress = m_task.progress()](const QString& path) { return sealedRecording(progress, path); };
}

}  // namespace raftarium::gui
