// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LongWork shows the progress of a job on a worker thread, and can ask the job to stop.
#pragma once

#include "cluster/control/progress.h"

#include <QObject>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <atomic>
#include <memory>

namespace raftarium::gui {

class LongWork : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to a model")
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(bool stopping READ stopping NOTIFY changed)
    Q_PROPERTY(double done READ done NOTIFY changed)  // keys
    Q_PROPERTY(double all READ all NOTIFY changed)    // 0: they are still being counted

public:
    explicit LongWork(QObject* parent = nullptr) : QObject(parent) {
        m_look.setInterval(kLookEachMs);
        connect(&m_look, &QTimer::timeout, this, &LongWork::changed);
    }
    bool active() const { return m_told != nullptr; }
    bool stopping() const { return m_told && m_told->stop; }
    double done() const { return m_told ? static_cast<double>(m_told->done) : 0; }
    double all() const { return m_told ? static_cast<double>(m_told->all) : 0; }
    Q_INVOKABLE void cancel() {
        if (m_told) m_told->stop = true;
        emit changed();
    }

    // What the worker thread tells its progress to.
    control::Progress begin() {
        m_told = std::make_shared<Told>();
        m_look.start();
        emit changed();
        return [told = m_told](std::int64_t done, std::int64_t all) {
            told->done = done;
            told->all = all;
            return !told->stop;
        };
    }
    void end() {
        m_told.reset();
        m_look.stop();
        emit changed();
    }

signals:
    void changed();

private:
    static constexpr int kLookEachMs = 100;
    struct Told {
        std::atomic<std::int64_t> done{0}, all{0};
        std::atomic<bool> stop{false};
    };
    std::shared_ptr<Told> m_told;  // null: nothing is under way
    QTimer m_look;
};

}  // namespace raftarium::gui
