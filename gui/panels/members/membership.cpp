// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/membership.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

using observe::ClusterState;
using observe::NodeId;
using observe::NodeState;
using Kind = MemberChange::Kind;

Kind memberChangeKind(telemetry::OperationKind kind) {
    switch (kind) {
        case telemetry::OperationKind::addMember:
            return Kind::add;
        case telemetry::OperationKind::addLearner:
            return Kind::addLearner;
        case telemetry::OperationKind::promoteMember:
            return Kind::promote;
        case telemetry::OperationKind::removeMember:
            return Kind::remove;
        case telemetry::OperationKind::updateMember:
            return Kind::update;
        default:
            return Kind::none;
    }
}

// Old recordings can identify the member only by its name.
NodeId changedMember(const ClusterState& state, const telemetry::Operation& operation) {
    if (operation.name.empty() || state.node(operation.member) != nullptr) return operation.member;
    for (const observe::Member& member : state.configuration.members)
        if (member.name == operation.name) return member.id;
    for (const auto& [id, node] : state.nodes)
        if (node.name == operation.name) return id;
    return operation.member;
}

// The newest change of members in the leader's log that is not applied yet.
const observe::LogEntry* pendingChange(const ClusterState& state, const NodeState& leader) {
    const std::uint64_t applied = std::max(leader.log.appliedIndex, state.configurationIndex);
    for (std::uint64_t index = leader.log.lastIndex; index > applied; --index) {
        const observe::LogEntry* entry = leader.log.find(index);
        if (entry == nullptr) return nullptr;  // older ones are not known either
        if (entry->type != 0) return entry;
    }
    return nullptr;
}

bool hasEntry(const NodeState& leader, NodeId member, std::uint64_t index) {
    if (member == leader.id) return leader.log.durableIndex >= index;
    return std::any_of(leader.progress.begin(), leader.progress.end(),
                       [&](const observe::Progress& peer) { return peer.peer == member && peer.match >= index; });
}

VoterGroup groupOf(const ClusterState& state, const NodeState* leader, std::vector<NodeId> voters,
                   std::uint64_t index) {
    VoterGroup group;
    group.needed = voters.size() / 2 + 1;
    for (const NodeId voter : voters) {
        const NodeState* node = state.node(voter);
        const bool runs = node != nullptr && node->process == observe::ProcessState::running;
        if (index == 0 && node != nullptr && node->process == observe::ProcessState::unreachable) ++group.unreachable;
        if (index == 0 ? runs : leader != nullptr && hasEntry(*leader, voter, index)) group.have.push_back(voter);
    }
    group.voters = std::move(voters);
    return group;
}

}  // namespace

bool hasMember(const std::vector<NodeId>& ids, NodeId id) { return std::find(ids.begin(), ids.end(), id) != ids.end(); }

MemberChange memberChange(const ClusterState& state) {
    const observe::Configuration& now = state.configuration;
    const NodeState* leader = state.node(state.leader);
    const observe::LogEntry* pending = leader ? pendingChange(state, *leader) : nullptr;
    MemberChange change;
    if (!now.votersOutgoing.empty()) {
        change.kind = Kind::joint;
        change.index = pending ? pending->index : 0;
        change.groups.push_back(groupOf(state, leader, now.votersOutgoing, change.index));
        change.groups.push_back(groupOf(state, leader, now.voters, change.index));
        return change;
    }
    if (pending != nullptr) change.kind = memberChangeKind(pending->operation->kind);
    if (pending == nullptr || change.kind == Kind::none) {
        change.groups.push_back(groupOf(state, leader, now.voters, 0));
        return change;
    }
    change.index = pending->index;
    change.committed = leader->log.commitIndex >= pending->index;
    change.member = changedMember(state, *pending->operation);
    change.groups.push_back(groupOf(state, leader, now.voters, change.index));
    std::vector<NodeId> next = now.voters;
    if (change.kind == Kind::remove) std::erase(next, change.member);
    if ((change.kind == Kind::add || change.kind == Kind::promote) && !hasMember(next, change.member))
        next.push_back(change.member);
    if (next != now.voters) {
        change.groups.push_back(groupOf(state, leader, std::move(next), change.index));
        change.groups.back().decides = false;
    }
    return change;
}

LearnerProgress learnerProgress(const ClusterState& state) {
    const NodeState* leader = state.node(state.leader);
    if (leader == nullptr || !leader->has(observe::Facet::progress) || state.configuration.learners.empty()) return {};
    LearnerProgress out;
    out.learner = state.configuration.learners.front();
    out.last = leader->log.durableIndex;
    out.needed = (out.last * 9 + 9) / 10;
    for (const observe::Progress& peer : leader->progress)
        if (peer.peer == out.learner) out.match = peer.match;
    return out;
}

}  // namespace raftarium::gui
