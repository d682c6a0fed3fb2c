// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Load from the controls: clients that write keys at a chosen rate, and what they feel. It ends with the app. Lives on
// the GUI thread.
#pragma once

#include "cluster/control/load/steered_load.h"
#include "gui/session/models/cluster_api.h"
#include "gui/session/models/control/command_queue.h"

#include <QObject>
#include <QString>
#include <QThreadPool>
#include <QTimer>
#include <QtQml/qqmlregistration.h>

#include <memory>

namespace raftarium::gui {

class LoadControl : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    Q_PROPERTY(bool running READ running NOTIFY changed)
    Q_PROPERTY(int rate READ rate WRITE setRate NOTIFY changed)  // writes a second that are wanted
    Q_PROPERTY(int perSecond READ perSecond NOTIFY changed)      // that are answered
    Q_PROPERTY(int failedPerSecond READ failedPerSecond NOTIFY changed)
    Q_PROPERTY(QString latencyText READ latencyText NOTIFY changed)  // half of them, and all but one in a hundred
    Q_PROPERTY(QString problem READ problem NOTIFY changed)          // why writes fail, in the server's words
    Q_PROPERTY(QString line READ line NOTIFY changed)                // the command that does the same

public:
    LoadControl(ClusterApi& api, CommandQueue& queue);
    ~LoadControl() override;

    void setCluster(const QString& name);  // ends what runs

    bool running() const { return m_load != nullptr; }
    int rate() const { return m_rate; }
    void setRate(int perSecond);
    int perSecond() const { return m_perSecond; }
    int failedPerSecond() const { return m_failedPerSecond; }
    QString latencyText() const { return m_latencyText; }
    QString problem() const { return m_problem; }
    QString line() const;

    Q_INVOKABLE void start();  // says began()
    Q_INVOKABLE void stop();

signals:
    void changed();
    void began(const QString& line);

private:
    void beginLoad();
    void look();

    ClusterApi& m_api;
    CommandQueue& m_queue;
    std::shared_ptr<load::SteeredLoad> m_load;
    QTimer m_look;  // while it runs
    QThreadPool m_enders;
    int m_rate = 20, m_perSecond = 0, m_failedPerSecond = 0;
    QString m_cluster, m_latencyText, m_problem;
};

}  // namespace raftarium::gui
