// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/exercise_host.h"

#include "cluster/observe/trace/trace_file.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>

#include <utility>

namespace raftarium::gui {

ExerciseHost::ExerciseHost(Session& session, WindowContent& content, std::unique_ptr<QSettings> store)
    : m_session(session), m_content(content), m_runner(std::move(store)) {
    m_runner.puzzle()->showIn(session);
    connect(&m_runner, &ExerciseRunner::preparing, this, [this](const QString& title) {
        m_grades.dropReplay();
        takeWindow(title);
    });
    connect(&m_runner, &ExerciseRunner::clusterReady, this, &ExerciseHost::showCluster);
    connect(&m_runner, &ExerciseRunner::clusterEnded, this, &ExerciseHost::showEndOfAttempt);
    connect(&m_runner, &ExerciseRunner::left, this, [this] {
        if (hasStudent() || m_session.phase() == Session::Empty) m_content.returnHome();
    });
    connect(&m_runner, &ExerciseRunner::attemptKept, this, [this](const QString& recording) {
        m_session.actions()->say(QCoreApplication::translate("Exercises", "Your attempt was kept in this file:"),
                                 recording, false);
    });
    connect(&m_grades, &GradeBook::replayRequested, this,
            [this](const QString& title, const QString& recording, qint64 atNs) {
                const base::Status shown = showRecording(title, recording, atNs);
                if (!shown) return m_grades.reportError(say(shown.error()));
                m_runner.drop();
            });
    connect(&m_grades, &GradeBook::closed, this, [this] {
        if (!hasStudent() && (m_content.kind() == WindowContent::Kind::exercise || m_session.phase() == Session::Empty))
            m_content.returnHome();
    });
    connect(&session, &Session::recordingRead, this, [this] {
        if (const auto atNs = std::exchange(m_pendingSeekNs, std::nullopt)) pauseAt(*atNs);
    });
    connect(&content, &WindowContent::closed, this, [this](WindowContent::Kind previous, WindowContent::Kind next) {
        m_recording.clear();
        m_pendingSeekNs.reset();
        if (previous != WindowContent::Kind::exercise || next == previous) return;
        m_runner.drop();
        m_grades.dropReplay();
    });
}

void ExerciseHost::retranslate() {
    m_runner.retranslate();
    m_grades.retranslate();
}

void ExerciseHost::takeWindow(const QString& title) {
    m_content.replace(WindowContent::Kind::exercise);
    m_session.opening(title, QCoreApplication::translate("Exercises", "Preparing a cluster for this exercise"));
}

void ExerciseHost::showCluster(const QString& cluster) {
    OpenRequest request;
    request.name = cluster.toStdString();
    request.mustExist = true;
    m_content.link().open(request);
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
    m_session.startReplay(title, std::move(*trace));
    return {};
}

// The nodes are about to be killed, which would look like a crash. The recording ends before that.
void ExerciseHost::showEndOfAttempt(const QString& recording, observe::TimeNs endNs) {
    const base::Status shown = showRecording(m_runner.task()->title(), recording, endNs);
    if (shown) return;
    m_content.link().close();
    if (m_session.phase() == Session::Live) return pauseAt(endNs);
    m_session.fail(say(shown.error()));
}

void ExerciseHost::pauseAt(observe::TimeNs atNs) {
    m_session.player()->pause();
    m_session.player()->seek(atNs);
}

}  // namespace raftarium::gui
