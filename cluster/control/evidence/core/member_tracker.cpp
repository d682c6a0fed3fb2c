// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/member_tracker.h"

#include "cluster/server/node/telemetry/telemetry_values.h"
#include "cluster/server/wire/members/snapshot_membership.h"

namespace raftarium::evidence {

void MemberTracker::addPending(Pending pending) {
    constexpr std::size_t kPendingMax = 4096;
    m_pending.push_back(std::move(pending));
    if (m_pending.size() > kPendingMax) m_pending.pop_front();
}

void MemberTracker::forgetFrom(raft::Index index) {
    while (!m_pending.empty() && m_pending.back().entry.index >= index) m_pending.pop_back();
}

void MemberTracker::restore(const raft::Snapshot& snapshot) {
    auto membership = wire::membershipFromV2Json(snapshot.data.view());
    if (!membership) return;
    const raft::SnapshotMetadata& metadata = snapshot.metadata;
    const auto& outgoing = metadata.confState.votersOutgoing;
    m_current = inspect::Configuration{metadata.index, std::move(*membership), {outgoing.begin(), outgoing.end()}};
    while (!m_pending.empty() && m_pending.front().entry.index <= metadata.index) m_pending.pop_front();
    publish(metadata.index);
}

bool MemberTracker::commit(raft::Index index) {
    bool changed = false;
    for (; m_current && !m_pending.empty() && m_pending.front().entry.index <= index; m_pending.pop_front()) {
        const bool wasRemoved = m_current->membership.removed.contains(m_self);
        if (!apply(m_pending.front())) continue;
        changed = true;
        if (!wasRemoved && m_current->membership.removed.contains(m_self))
            m_output.add(telemetry::Lifecycle{telemetry::LifecyclePhase::removed}, {telemetry::Source::disk});
        publish(m_pending.front().entry.index);
    }
    return changed;
}

bool MemberTracker::apply(const Pending& pending) {
    if (!pending.attributes) return inspect::applyMemberChange(*m_current, pending.entry, {}).ok();
    const auto member = m_current->membership.members.find(pending.attributes->id);
    if (member == m_current->membership.members.end()) return false;
    inspect::updateMember(member->second, *pending.attributes);
    return true;
}

void MemberTracker::publish(raft::Index index) {
    m_soleVoter = voters().all() == raft::VoterSet{m_self};
    m_output.add(telemetry::ConfigurationChanged{configuration(), index}, {telemetry::Source::disk});
}

raft::JointVoters MemberTracker::voters() const {
    if (!m_current) return {};
    const inspect::MemberIds incoming = m_current->voters();
    return {{incoming.begin(), incoming.end()}, {m_current->outgoingVoters.begin(), m_current->outgoingVoters.end()}};
}

std::vector<raft::NodeId> MemberTracker::ids() const {
    std::vector<raft::NodeId> ids;
    if (!m_current) return ids;
    for (const auto& [id, member] : m_current->membership.members) ids.push_back(id);
    return ids;
}

telemetry::Configuration MemberTracker::configuration() const {
    if (!m_current) return {};
    raft::JointVoters joint = voters();
    raft::ConfState state{std::move(joint.incoming), {}, std::move(joint.outgoing), {}};
    for (const auto& [id, member] : m_current->membership.members)
        if (member.learner)
            (m_current->outgoingVoters.contains(id) ? state.learnersNext : state.learners).push_back(id);
    return node::valueOf(state, m_current->membership);
}

}  // namespace raftarium::evidence
