// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/exercise_host.h"

#include "cluster/observe/trace/trace_file.h"
#include "gui/models/text/say.h"

#include <QCoreApplication>
#include <QScopedValueRollback>

#include <utility>

namespace raftarium::gui {

ExerciseHost::ExerciseHost(const Parts& parts, OpenRequest home, std::unique_ptr<QSettings> store)
    : m_parts(parts), m_home(std::move(home)), m_runner(std::move(store)) {
    Session* const session = &m_parts.session;
    if (ExerciseRunner::isExerciseCluster(m_home.name)) m_home.name = session->settings()->cluster().toStdString();
    connect(&m_runner, &ExerciseRunner::preparing, this, [this](const QString& title) {
        m_grades.dropReplay();
        takeWindow(title);
    });
    connect(&m_runner, &ExerciseRunner::clusterReady, this, &ExerciseHost::showCluster);
    connect(&m_runner, &ExerciseRunner::clusterEnded, this, &ExerciseHost::showEndOfAttempt);
    connect(&m_runner, &ExerciseRunner::left, this, [this] {
        if (m_runner.active() || m_parts.session.phase() == Session::Empty) returnHome();
    });
    connect(&m_runner, &ExerciseRunner::attemptKept, this, [session](const QString& recording) {
        session->actions()->say(QCoreApplication::translate("Exercises", "Your attempt was kept in this file:"),
                                recording, false);
    });
    connect(&m_grades, &GradeBook::replayRequested, this,
            [this](const QString& title, const QString& recording, qint64 atNs) {
                const base::Status shown = showRecording(title, recording, atNs);
                if (!shown) return m_grades.reportError(say(shown.error()));
                m_runner.drop();
            });
    connect(&m_grades, &GradeBook::closed, this, [this] {
        if (!m_runner.active() && (m_shown || m_parts.session.phase() == Session::Empty)) returnHome();
    });
    connect(session, &Session::recordingRead, this, [this] {
        if (const auto atNs = std::exchange(m_pendingSeekNs, std::nullopt)) pauseAt(*atNs);
    });
    connect(session, &Session::phaseChanged, this, [this] {
        if (m_shown != m_parts.session.clusterName()) onOtherContent();
    });
    connect(&m_parts.opener, &ClusterOpener::done, this, &ExerciseHost::onOtherContent);
}

void ExerciseHost::retranslate() {
    m_runner.retranslate();
    m_grades.retranslate();
}

void ExerciseHost::takeWindow(const QString& title) {
    const QScopedValueRollback switching(m_switching, true);
    const bool remote = m_parts.link.visiting();  // closing it removes our learner, so it cannot be reopened
    if (OpenRequest own = m_parts.lessons.end(); !own.name.empty() && !remote) {
        m_home = std::move(own);
        m_home.recordFile.clear();  // a second recording would overwrite the first
    }
    m_parts.link.suspend(m_home);
    m_shown = title;
    m_recording.clear();
    m_pendingSeekNs.reset();
    m_parts.session.opening(title, QCoreApplication::translate("Exercises", "Preparing a cluster for this exercise"));
}

void ExerciseHost::showCluster(const QString& cluster) {
    const QScopedValueRollback switching(m_switching, true);
    m_shown = cluster;
    m_parts.link.joinTemporary(cluster.toStdString());
}

base::Status ExerciseHost::showRecording(const QString& title, const QString& file, observe::TimeNs atNs) {
    if (file == m_recording) {
        if (m_pendingSeekNs) m_pendingSeekNs = atNs;
        pauseAt(atNs);
        return {};
    }
    auto trace = observe::TraceReader::open(file.toStdString());
    if (!trace) return trace.error();
    takeWindow(title);
    m_recording = file;
    m_pendingSeekNs = atNs;
    m_parts.session.startReplay(title, std::move(*trace));
    return {};
}

// The nodes are about to be killed, which would look like a crash. The recording ends before that.
void ExerciseHost::showEndOfAttempt(const QString& recording, observe::TimeNs endNs) {
    const base::Status shown = showRecording(m_runner.task()->title(), recording, endNs);
    if (shown) return;
    m_parts.link.close();
    if (m_parts.session.phase() == Session::Live) return pauseAt(endNs);
    const QScopedValueRollback switching(m_switching, true);
    m_parts.session.fail(say(shown.error()));
}

void ExerciseHost::pauseAt(observe::TimeNs atNs) {
    m_parts.session.player()->pause();
    m_parts.session.player()->seek(atNs);
}

void ExerciseHost::onOtherContent() {
    if (m_switching || !m_shown) return;
    m_shown.reset();
    m_recording.clear();
    m_pendingSeekNs.reset();
    m_runner.drop();
    m_grades.dropReplay();
}

void ExerciseHost::returnHome() {
    m_parts.link.open(m_home);
    onOtherContent();
}

}  // namespace raftarium::gui
