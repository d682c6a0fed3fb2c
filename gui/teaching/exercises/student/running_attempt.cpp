// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/exercises/student/running_attempt.h"

#include "cluster/teaching/exercise/attempt.h"
#include "gui/session/models/text/say.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QStandardPaths>

namespace raftarium::gui {

QString RunningAttempt::recordingsFolder() {
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           QStringLiteral("/raftarium/submissions");
}

RunningAttempt::RunningAttempt(exercise::Exercise exercise, const QString& student, QObject* parent) : QObject(parent) {
    const QString folder = recordingsFolder();
    const QString stem = folder + u'/' + QString::fromStdString(exercise.name) +
                         QDateTime::currentDateTime().toString(QStringLiteral("-yyyyMMdd-HHmm"));
    const std::string recording = exercise::unusedRecordingPath(stem.toStdString());
    // Reserve the name, because the next attempt may start before this one has written anything. If that fails, the
    // attempt fails too and reports why.
    if (QDir().mkpath(folder)) (void)QFile(QString::fromStdString(recording)).open(QIODevice::WriteOnly);
    m_thread = std::thread([this, exercise = std::move(exercise), student = student.toStdString(), recording] {
        run(exercise, student, recording);
    });
}

RunningAttempt::~RunningAttempt() {
    stop();
    m_thread.join();
}

void RunningAttempt::run(const exercise::Exercise& exercise, const std::string& student, const std::string& recording) {
    exercise::AttemptOptions options;
    options.recording = recording;
    options.student = student;
    options.keepCluster = true;
    options.stopRequested = [this] { return m_stopRequested.load(); };
    options.onProgress = [this](const exercise::Progress& progress) {
        QMetaObject::invokeMethod(this, [this, progress] { emit progressed(progress); }, Qt::QueuedConnection);
    };
    const auto grade = exercise::attempt(exercise, options);
    if (QFile file(QString::fromStdString(recording)); file.size() == 0) file.remove();
    QMetaObject::invokeMethod(
        this, [this, error = grade ? QString() : say(grade.error())] { emit ended(error); }, Qt::QueuedConnection);
}

}  // namespace raftarium::gui
