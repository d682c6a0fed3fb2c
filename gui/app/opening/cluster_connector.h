// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterConnector connects to a running cluster as a client without blocking the window. Only one attempt is pending
// at a time. Use it on the GUI thread.
#pragma once

#include "cluster/control/connect/connect.h"
#include "gui/session/models/latest_task.h"

#include <QObject>

#include <cstdint>
#include <functional>

namespace raftarium::gui {

// Like control::connectCluster(), but a user who may not read all keys and has named no prefix still connects. The Keys
// workspace then asks for the prefix.
control::ConnectResult connectForBrowsing(control::ConnectRequest request);

class ClusterConnector : public QObject {
public:
    // Cancels the pending attempt. `done` runs on the GUI thread, unless this attempt is canceled first.
    void start(const control::ConnectRequest& request, std::function<void(control::ConnectResult)> done);
    // Returns at once. If the attempt still succeeds, its connection is closed.
    void cancel();
    // Closing a connection waits for its threads, so this does it in the background.
    static void close(std::unique_ptr<control::Cluster> cluster);
    bool pending() const { return m_pending; }

private:
    LatestTask m_attempt;
    bool m_pending = false;
};

}  // namespace raftarium::gui
