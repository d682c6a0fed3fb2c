// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A SessionSlot connects one of the window's sessions to its clusters, and keeps them paused while another session is
// shown. Use it on the GUI thread.
#pragma once

#include "gui/app/content/open_target.h"
#include "gui/app/content/second_cluster.h"

#include <QTimer>

namespace raftarium::gui {

class SessionSlot : public QObject {
    Q_OBJECT

public:
    SessionSlot(Session& of, const Session::Clock& clock, const std::string& historyFolder);

    void close();
    void suspend();
    void resume();
    void runClusters();  // undoes the pause of suspend()
    bool hasLocalCluster() const;
    bool hasUnsavedSetup() const;  // the user has set up faults or clients, which end with the cluster

    Session& session;
    ClusterLink link;
    SecondCluster second;
    std::optional<OpenTarget> target;  // for "Try again"

private:
    void poll();
    void checkHistoryStart();

    QTimer m_poll, m_historyCheck;
    QList<QPointer<Session>> m_toPause, m_paused;
    observe::TimeNs m_beginNs = 0;
    bool m_reportedHistoryStart = false, m_modified = false;
};

}  // namespace raftarium::gui
