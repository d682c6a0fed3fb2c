// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/role_tracker.h"

#include <algorithm>

namespace raftarium::evidence {

using telemetry::Role;
using telemetry::RoleCause;

void RoleTracker::restore(const raft::HardState& state) {
    if (state.term < m_term) return;
    m_term = state.term;
    m_votedFor = state.vote;
}

void RoleTracker::setTerm(raft::Term term, raft::NodeId seenFrom, const Origin& origin) {
    if (term <= m_term) return;
    m_output.add(telemetry::TermChanged{term, m_term, seenFrom}, origin);
    m_term = term;
    m_votedFor = raft::kNone;
    m_samplesInAgreement = 0;
}

void RoleTracker::setRole(Role role, raft::NodeId leader, RoleCause cause, raft::NodeId causedBy,
                          const Origin& origin) {
    m_role = role;
    m_leader = leader;
    m_samplesInAgreement = 0;
    m_output.add(telemetry::RoleChanged{role, m_term, leader, cause, causedBy}, origin);
}

void RoleTracker::adoptTerm(raft::Term term, raft::NodeId vote, telemetry::Source source) {
    if (term <= m_term) return;
    const Received* message = m_inbox.termCause(term, vote);
    const raft::NodeId from = message ? message->from : vote;
    const raft::NodeId leader = message && message->isFromLeader() ? from : raft::kNone;
    const Origin origin{source, causeOf(message)};
    setTerm(term, from, origin);
    if (m_role == Role::follower && m_leader == raft::kNone && leader == raft::kNone) return;
    setRole(Role::follower, leader, from == raft::kNone ? RoleCause::unknown : RoleCause::higherTerm, from, origin);
}

void RoleTracker::follow(raft::Term term, raft::NodeId leader, const Origin& origin) {
    adoptTerm(term, raft::kNone, origin.source);
    if (m_role == Role::follower && m_leader == leader) return;
    if (isLeader()) m_steppedDownTerm = m_term;
    setRole(Role::follower, leader, RoleCause::leaderSeen, leader, origin);
}

void RoleTracker::becomePreCandidate(raft::Term term) {
    adoptTerm(term, raft::kNone, telemetry::Source::wire);
    // Within its own term, only CheckQuorum makes a leader step down.
    if (isLeader()) stepDown(RoleCause::quorumLost, {});
    setRole(Role::preCandidate, raft::kNone, RoleCause::electionTimeout, raft::kNone, {});
}

void RoleTracker::becomeCandidate(raft::Term term, RoleCause cause, const Origin& origin) {
    if (isLeader()) stepDown(term == m_term + 1 ? RoleCause::quorumLost : RoleCause::unknown, {origin.source});
    setTerm(term, m_self, origin);
    m_votedFor = m_self;
    setRole(Role::candidate, raft::kNone, cause, raft::kNone, origin);
}

void RoleTracker::becomeLeader(raft::Term term, const Origin& origin) {
    setTerm(term, m_self, origin);
    m_votedFor = m_self;
    setRole(Role::leader, m_self, RoleCause::voteWon, raft::kNone, origin);
}

void RoleTracker::stepDown(RoleCause cause, const Origin& origin) {
    if (isLeader()) m_steppedDownTerm = m_term;
    setRole(Role::follower, raft::kNone, cause, raft::kNone, origin);
}

std::optional<raft::NodeId> RoleTracker::confirmedLeader(const client::StatusResult& status) {
    // The first sample after a change may have been requested before that change. Two more must then agree, because the
    // leader and the term are not read atomically.
    constexpr int kSamplesNeeded = 3;
    const std::pair polled(status.leader, status.raftTerm);
    if (std::exchange(m_polled, polled) != polled) m_samplesInAgreement = std::min(m_samplesInAgreement, 1);
    m_samplesInAgreement = std::min(m_samplesInAgreement + 1, kSamplesNeeded);
    if (m_samplesInAgreement < kSamplesNeeded) return std::nullopt;
    // Until the node applies an entry of its leader's term, Status pairs that leader with an earlier term.
    if (status.leader != raft::kNone && status.raftTerm != m_term) return std::nullopt;
    return status.leader;
}

}  // namespace raftarium::evidence
