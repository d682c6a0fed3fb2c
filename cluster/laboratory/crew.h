// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The members of a cluster, one by one: who runs, what they hold, and whether they rest.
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

class Crew {
public:
    Crew(std::shared_ptr<control::Cluster> cluster, Subscriber& subscriber);

    // The members as they are now: after any of them has been started, wiped or killed.
    void look();
    const std::vector<control::NodeStatus>& nodes() const { return m_status.nodes; }
    const control::ClusterSpec& spec() const { return m_status.spec; }
    const control::NodeSpec* specOf(const std::string& name) const;
    bool runs(const std::string& name) const;
    std::vector<std::string> running() const;
    std::string reasonOf(const std::string& name) const;  // why it does not run

    // Its control service; whoever does not run does not answer.
    client::ControlClient& control(const std::string& name);
    std::optional<client::ControlState> stateOf(const std::string& name);

    // All that run are processes that serve, and reach each other.
    base::Status awaitConnected();
    // Nothing happens by itself any more, and all that happened has been heard.
    base::Status awaitRest();
    // No heartbeat and no timer for hours.
    base::Status quiet(const std::string& name);
    // The leader proposes that these vote, and all others learn.
    base::Status setVoters(const std::string& leader, const std::vector<std::string>& voters);

private:
    bool rests(const std::string& name);

    const std::shared_ptr<control::Cluster> m_cluster;
    Subscriber& m_subscriber;
    control::ClusterStatus m_status;
    std::map<std::string, std::unique_ptr<client::ControlClient>> m_controls;
};

}  // namespace raftarium::laboratory
