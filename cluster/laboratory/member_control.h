// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberControl queries and controls the individual members of a cluster while a schedule is played.
#pragma once

#include "cluster/client/admin_client.h"
#include "cluster/control/controller.h"
#include "cluster/laboratory/subscriber.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::laboratory {

class MemberControl {
public:
    MemberControl(std::shared_ptr<control::Cluster> cluster, Subscriber& subscriber);

    // Reloads the members' status. Call it after a member has been started, wiped or killed.
    void refresh();
    const std::vector<control::NodeStatus>& nodes() const { return m_status.nodes; }
    const control::ClusterSpec& spec() const { return m_status.spec; }
    const control::NodeSpec* specOf(const std::string& name) const;
    bool runs(const std::string& name) const;
    std::vector<std::string> running() const;
    std::string reasonOf(const std::string& name) const;  // why the member is down

    // These use the member's control service, which only responds while the member is running.
    client::ControlClient& control(const std::string& name);
    std::optional<client::ControlState> stateOf(const std::string& name);

    // Waits until all running members are serving and connected to each other.
    base::Status awaitConnected();
    // Waits until the members are idle and all their events have been received.
    base::Status awaitIdle();
    // Slows the member's clock so that no heartbeat or timer fires for hours.
    base::Status quiet(const std::string& name);
    // Asks the leader to make these members the voters, and all others learners.
    base::Status setVoters(const std::string& leader, const std::vector<std::string>& voters);

private:
    bool isIdle(const std::string& name);

    const std::shared_ptr<control::Cluster> m_cluster;
    Subscriber& m_subscriber;
    control::ClusterStatus m_status;
    std::map<std::string, std::unique_ptr<client::ControlClient>> m_controls;
};

}  // namespace raftarium::laboratory
