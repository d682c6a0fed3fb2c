// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SteppedChange makes one attempt at a membership change in a SteppedTask. It talks only to the nodes' control service,
// and decides only by what idle nodes report, so a replay makes the same attempt.
#pragma once

#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/stepped_task.h"

#include <map>

namespace raftarium::control {

base::Error noMemberIsRunning();
// A node that lags behind may not know a member yet. Another node must be asked, or the member would count as removed.
bool mayBeLagging(const base::Error& error);

class SteppedChange {
public:
    // It does not ask the node `without`. Both references must outlive this object.
    SteppedChange(const NodeTable& table, const NodeAccess& access, std::string without)
        : m_table(table), m_access(access), m_without(std::move(without)) {}

    base::Result<std::uint64_t> make(SteppedTask& task, client::MemberChange change);  // returns the member's ID
    base::Result<bool> isLearner(std::uint64_t id);

private:
    struct Voter {
        NodeEntry node;
        client::ControlState state;
    };
    client::ControlClient& controlOf(const NodeEntry& node);
    std::vector<Voter> runningVoters();  // the leader comes first
    base::Status send(SteppedTask& task, const client::MemberChange& change, const NodeEntry& receiver,
                      const std::vector<Voter>& before);

    const NodeTable& m_table;
    const NodeAccess& m_access;
    const std::string m_without;
    std::map<std::pair<std::string, std::uint64_t>, std::unique_ptr<client::ControlClient>> m_controls;  // by process
};

}  // namespace raftarium::control
