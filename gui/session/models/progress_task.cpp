// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/progress_task.h"

#include "gui/session/models/text/say.h"

namespace raftarium::gui {

ProgressTask::ProgressTask(QObject* parent) : QObject(parent) {
    m_progressTimer.setInterval(100);
    connect(&m_progressTimer, &QTimer::timeout, this, &ProgressTask::progressChanged);
}

ProgressTask::~ProgressTask() { cancel(); }

void ProgressTask::cancel() {
    if (m_run) m_run->cancel();
}

void ProgressTask::reset() { setState(nullptr, false, {}); }

std::shared_ptr<LoadMonitor> ProgressTask::begin() {
    auto run = std::make_shared<LoadMonitor>();
    setState(run, false, {});
    return run;
}

void ProgressTask::fail(const base::Error& error) {
    const bool wasCanceled = m_run->canceled();
    setState(nullptr, wasCanceled, wasCanceled ? QString() : say(error));
}

void ProgressTask::setState(std::shared_ptr<LoadMonitor> run, bool canceled, const QString& error) {
    cancel();
    m_run = std::move(run);
    m_canceled = canceled;
    m_error = error;
    if (m_run)
        m_progressTimer.start();
    else
        m_progressTimer.stop();
    emit stateChanged();
    emit progressChanged();
}

}  // namespace raftarium::gui
