// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ConnectedCluster is a remote cluster that this process uses as a plain client. It has no supervisor and no files.
#pragma once

#include "cluster/control/connect/member_monitor.h"
#include "cluster/control/controller.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/event_dispatcher.h"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <vector>

namespace raftarium::control {

class ConnectedCluster final : public Cluster, public MonitoredCluster {
public:
    // `spec` needs no nodes, because they come from the monitor.
    ConnectedCluster(ClusterSpec spec, std::shared_ptr<MemberMonitor> monitor);

    // Waits until each member has responded or failed once, but no longer than `timeout`.
    void awaitFirstPolls(std::chrono::milliseconds timeout);

    ClusterStatus status() override;
    base::Result<ActionOutcome> apply(const Action& action) override;
    base::Result<std::vector<observe::Message>> held() override { return std::vector<observe::Message>(); }
    void reportClient(const observe::Event& status) override { m_events.post(status); }
    // A ProcessChanged event is also sent if a member's URL or name changes.
    void onEvent(std::function<void(observe::Event)> callback) override { m_events.onEvent(std::move(callback)); }
    void onEnded(std::function<void()>) override {}
    std::string logTail(const std::string&, std::size_t) override { return {}; }
    std::shared_ptr<MemberMonitor> monitor() override { return m_monitor; }

private:
    void update(const std::vector<RemoteMember>& members);

    const NodeAccess m_access = realNodeAccess();
    const std::shared_ptr<MemberMonitor> m_monitor;
    std::mutex m_mutex;  // guards the next three
    std::condition_variable m_updated;
    ClusterStatus m_status;
    bool m_hasPendingMembers = true;
    EventDispatcher m_events;
    MemberMonitor::Subscription m_subscription;  // declared last, because it calls update()
};

}  // namespace raftarium::control
