// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RunningAttempt runs one attempt at an exercise on its own thread, which supervises and records the attempt's cluster
// for as long as the student works. Its signals are emitted on the GUI thread.
#pragma once

#include "cluster/teaching/exercise/progress.h"

#include <QObject>
#include <QString>

#include <atomic>
#include <thread>

namespace raftarium::gui {

class RunningAttempt : public QObject {
    Q_OBJECT

public:
    // Records into a new file in recordingsFolder().
    RunningAttempt(exercise::Exercise exercise, const QString& student, QObject* parent);
    ~RunningAttempt() override;  // stops the attempt and waits until its recording is sealed

    static QString recordingsFolder();
    void stop() { m_stopRequested = true; }  // ended() follows

signals:
    void progressed(const raftarium::exercise::Progress& progress);
    void ended(const QString& error);  // the cluster is gone; `error` is empty on success

private:
    void run(const exercise::Exercise& exercise, const std::string& student, const std::string& recording);

    std::atomic<bool> m_stopRequested = false;
    std::thread m_thread;
};

}  // namespace raftarium::gui
