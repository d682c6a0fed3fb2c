// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeCalls sends requests to the control service of individual nodes: to campaign, to transfer leadership, to stall
// background work, and to list or release held messages.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace raftarium::control {

class NodeCalls {
public:
    // `table` and `access` must outlive this object.
    NodeCalls(const NodeTable& table, const NodeAccess& access) : m_table(table), m_access(access) {}

    base::Status campaign(const std::string& node) const;
    base::Status runOutTimer(const std::string& node) const;  // at once, whatever the node's role
    base::Status setPace(const std::string& node, const client::PaceSettings& pace) const;
    // Asks the leader to make these nodes the voters, and all others learners.
    base::Status setVoters(const std::string& leader, const std::vector<std::string>& voters) const;
    base::Status trimLog(const std::string& node) const;
    base::Status transferLeadership(const std::string& to) const;
    base::Status setHolds(const std::string& node, const client::HoldSettings& holds) const;
    base::Status releaseHolds(const std::string& node) const;  // "*" means all running nodes
    base::Result<std::vector<observe::Message>> held() const;
    base::Result<std::map<observe::NodeId, client::ControlState>> states() const;  // of the running nodes
    base::Result<ActionOutcome> resolveHeld(const HeldName& message, HeldAction action) const;

    using Control = std::unique_ptr<client::ControlClient>;
    base::Result<Control> controlOf(const NodeEntry& node) const;
    std::vector<NodeEntry> listening() const;  // running nodes that have a control service

private:
    template <typename Call>
    base::Status callNode(const std::string& name, const Call& call) const;

    base::Result<ActionOutcome> resolveAll(HeldAction action) const;

    const NodeTable& m_table;
    const NodeAccess& m_access;
};

}  // namespace raftarium::control
