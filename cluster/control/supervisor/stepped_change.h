// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SteppedChange makes the attempts at one membership change in a SteppedTask. It talks only to the nodes' control
// service, and decides only by what idle nodes report, so a replay makes the same attempts.
#pragma once

#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/node_table.h"
#include "cluster/control/supervisor/stepped_task.h"

#include <algorithm>
#include <map>
#include <vector>

namespace raftarium::control {

base::Error noMemberIsRunning();
// A node that lags behind may not know a member yet. Another node must be asked, or the member would count as removed.
bool mayBeLagging(const base::Error& error);

inline bool addsLearner(const client::MemberChange& change) {
    return change.kind == client::MemberChange::Kind::addLearner;
}

// An addition that has timed out may still be committed. Returns the member that such an attempt has left behind with
// the peer URL that `change` adds, or null. The caller takes it over, or removes it if it is not of the requested kind.
template <typename Member>
const Member* findAddedEarlier(const client::MemberChange& change, const std::vector<Member>& members,
                               const ClusterSpec& spec) {
    if (change.kind != client::MemberChange::Kind::add && !addsLearner(change)) return nullptr;
    for (const Member& member : members) {
        const bool isKnown = std::ranges::count(spec.nodes, member.id, &NodeSpec::id) > 0;
        if (!isKnown && member.name.empty() && member.peerUrls == std::vector{change.peerUrl}) return &member;
    }
    return nullptr;
}

// A member with the node's peer URL has replaced the node, so it counts if the node's own ID is no longer listed.
template <typename Member>
bool isLearnerAmong(const std::vector<Member>& members, const NodeSpec& node) {
    const auto member = std::ranges::find_if(members, [&node](const Member& each) {
        return each.id == node.id || each.peerUrls == std::vector{node.peerUrl()};
    });
    return member != members.end() ? member->learner : node.rejoinsAsLearner;
}

class SteppedChange {
public:
    // It does not ask the node `without`. Both references must outlive this object.
    SteppedChange(const NodeTable& table, const NodeAccess& access, std::string without)
        : m_table(table), m_access(access), m_without(std::move(without)) {}

    // Returns the member's ID. It fails with ApiError::noLeader if the leader is down, or has changed without applying
    // the change. Another attempt is safe then.
    base::Result<std::uint64_t> make(SteppedTask& task, client::MemberChange change);
    base::Result<bool> isLearner(const NodeSpec& node);

private:
    struct Voter {
        NodeEntry node;
        client::ControlState state;
    };
    client::ControlClient& controlOf(const NodeEntry& node);
    std::vector<Voter> runningVoters();  // the leader comes first
    bool expectsElection(const Voter& voter) const;
    base::Status send(SteppedTask& task, const client::MemberChange& change, const NodeEntry& receiver,
                      const std::vector<Voter>& before);

    const NodeTable& m_table;
    const NodeAccess& m_access;
    const std::string m_without;
    std::uint64_t m_newId = 0;
    bool m_mayHaveEntry = false;  // from an earlier attempt
    std::map<std::pair<std::string, std::uint64_t>, std::unique_ptr<client::ControlClient>> m_controls;  // by process
};

}  // namespace raftarium::control
