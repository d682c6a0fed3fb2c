// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/postmortem/progress_task.h"

#include "gui/models/text/say.h"

namespace raftarium::gui {

inspect::ProgressCallback ProgressTask::Run::callback() {
    return [this](const inspect::LoadProgress& now) {
        if (now.total != 0) fraction = static_cast<double>(now.done) / static_cast<double>(now.total);
        return !canceled;
    };
}

ProgressTask::ProgressTask(QObject* parent) : QObject(parent) {
    m_progressTimer.setInterval(100);
    connect(&m_progressTimer, &QTimer::timeout, this, &ProgressTask::progressChanged);
}

ProgressTask::~ProgressTask() { cancel(); }

void ProgressTask::cancel() {
    if (m_run) m_run->canceled = true;
}

void ProgressTask::reset() { setState(nullptr, false, {}); }

std::shared_ptr<ProgressTask::Run> ProgressTask::begin() {
    auto run = std::make_shared<Run>();
    setState(run, false, {});
    return run;
}

void ProgressTask::fail(const base::Error& error) {
    const bool wasCanceled = m_run->canceled;
    setState(nullptr, wasCanceled, wasCanceled ? QString() : say(error));
}

void ProgressTask::setState(std::shared_ptr<Run> run, bool canceled, const QString& error) {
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
