// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProgressTask runs one long read of data directories at a time on the thread pool. It reports the progress, and can
// cancel the work. Use it on the GUI thread.
#pragma once

#include "gui/session/models/load_monitor.h"
#include "gui/session/models/on_pool.h"

#include <QObject>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class ProgressTask : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to a model")
    Q_PROPERTY(bool running READ running NOTIFY stateChanged)
    Q_PROPERTY(bool canceled READ canceled NOTIFY stateChanged)      // the last run stopped because of cancel()
    Q_PROPERTY(QString error READ error NOTIFY stateChanged)         // of the last run
    Q_PROPERTY(qreal progress READ progress NOTIFY progressChanged)  // of the current file, from 0 to 1

public:
    explicit ProgressTask(QObject* parent = nullptr);
    ~ProgressTask() override;

    // `work` takes an inspect::ProgressCallback. `done` receives its result unless a later run or reset() has replaced
    // this one, and can still ask cancelRequested().
    template <typename Work, typename Done>
    void run(Work work, Done done) {
        const std::shared_ptr<LoadMonitor> monitor = begin();
        onPool(
            this, [monitor, work = std::move(work)] { return work(monitor->callback()); },
            [this, monitor, done = std::move(done)](auto&& result) {
                if (monitor == m_run) done(std::forward<decltype(result)>(result));
                if (monitor == m_run) reset();
            });
    }
    // Like run(), for work that returns a base::Result. `done` receives the value, and a failure goes to error().
    template <typename Work, typename Done>
    void start(Work work, Done done) {
        run(std::move(work), [this, done = std::move(done)](auto&& result) {
            if (!result) return fail(result.error());
            done(std::move(*result));
        });
    }
    Q_INVOKABLE void cancel();
    void reset();  // cancels the work and forgets its outcome

    bool running() const { return m_run != nullptr; }
    bool cancelRequested() const { return m_run && m_run->canceled(); }
    inspect::LoadPhase phase() const { return m_run ? m_run->phase() : inspect::LoadPhase::readingDatabase; }
    bool canceled() const { return m_canceled; }
    QString error() const { return m_error; }
    qreal progress() const { return m_run ? m_run->fraction() : 0; }

signals:
    void stateChanged();
    void progressChanged();

private:
    std::shared_ptr<LoadMonitor> begin();
    void fail(const base::Error& error);
    void setState(std::shared_ptr<LoadMonitor> run, bool canceled, const QString& error);

    std::shared_ptr<LoadMonitor> m_run;
    bool m_canceled = false;
    QString m_error;
    QTimer m_progressTimer;
};

}  // namespace raftarium::gui
