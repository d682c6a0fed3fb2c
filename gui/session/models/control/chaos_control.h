// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Chaos from the controls: nodes are killed, paused, cut off and slowed down by a timetable that a seed makes again. It
// goes on until it is switched off, and then all works again. Lives on the GUI thread.
#pragma once

#include "cluster/control/chaos/chaos_run.h"
#include "gui/session/models/control/command_queue.h"

#include <QObject>
#include <QString>
#include <QThreadPool>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class ChaosControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool running READ running NOTIFY changed)
    Q_PROPERTY(int seed READ seed WRITE setSeed NOTIFY changed)
    Q_PROPERTY(int harmed READ harmed NOTIFY changed)  // nodes, now
    Q_PROPERTY(QString line READ line NOTIFY changed)  // the command that does the same

public:
    explicit ChaosControl(CommandQueue& queue) : m_queue(queue) {}
    ~ChaosControl() override;

    void setCluster(const QString& name, std::shared_ptr<control::Cluster> cluster);  // ends what runs

    bool running() const { return m_run != nullptr; }
    int seed() const { return m_seed; }
    void setSeed(int seed);
    int harmed() const { return m_harmed; }
    QString line() const;

    Q_INVOKABLE void start();
    Q_INVOKABLE void stop();  // the cluster is healed on another thread

signals:
    void changed();
    void refused(const QString& text);

private:
    void beginRun();
    void endRun();

    CommandQueue& m_queue;
    std::shared_ptr<control::Cluster> m_cluster;
    std::shared_ptr<control::ChaosRun> m_run;
    std::uint64_t m_runs = 0;  // tells the last one from those that are ending
    int m_seed = 1, m_harmed = 0;
    QString m_name;
    QThreadPool m_healers;
};

}  // namespace raftarium::gui
