// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RoleTracker keeps a node's term, role, leader and vote, and publishes their changes. Evidence about an earlier term
// is ignored, and a leader that has stepped down never leads again in the same term.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/evidence/core/event_output.h"
#include "cluster/control/evidence/core/inbox.h"

namespace raftarium::evidence {

class RoleTracker {
public:
    RoleTracker(raft::NodeId self, EventOutput& output, const Inbox& inbox)
        : m_self(self), m_output(output), m_inbox(inbox) {}

    raft::NodeId self() const { return m_self; }
    raft::Term term() const { return m_term; }
    telemetry::Role role() const { return m_role; }
    bool isLeader() const { return m_role == telemetry::Role::leader; }
    raft::NodeId leader() const { return m_leader; }
    raft::NodeId votedFor() const { return m_votedFor; }
    bool mayLead(raft::Term term) const { return term > m_term || (term == m_term && term > m_steppedDownTerm); }

    // Sets the term and the vote with which the node started, without an event.
    void restore(const raft::HardState& state);
    void setVote(raft::NodeId candidate) { m_votedFor = candidate; }
    // The node has learned of this term from another node. `vote` is its vote in that term, if known.
    void adoptTerm(raft::Term term, raft::NodeId vote, telemetry::Source source);
    // The following four require a term that is not lower than term().
    void follow(raft::Term term, raft::NodeId leader, const Origin& origin);
    void becomePreCandidate(raft::Term term);
    void becomeCandidate(raft::Term term, telemetry::RoleCause cause, const Origin& origin);
    void becomeLeader(raft::Term term, const Origin& origin);
    void stepDown(telemetry::RoleCause cause, const Origin& origin);

    // Returns the leader of the current term according to Status, which is 0 if the node knows none. Returns nothing if
    // the sample may be older than the last change of role, or if it does not agree with the previous sample.
    std::optional<raft::NodeId> confirmedLeader(const client::StatusResult& status);

private:
    void setTerm(raft::Term term, raft::NodeId seenFrom, const Origin& origin);
    void setRole(telemetry::Role role, raft::NodeId leader, telemetry::RoleCause cause, raft::NodeId causedBy,
                 const Origin& origin);

    const raft::NodeId m_self;
    EventOutput& m_output;
    const Inbox& m_inbox;
    raft::Term m_term = 0, m_steppedDownTerm = 0;
    telemetry::Role m_role = telemetry::Role::follower;
    raft::NodeId m_leader = 0, m_votedFor = 0;
    std::pair<raft::NodeId, raft::Term> m_polled;
    int m_samplesInAgreement = 0;  // since the last change
};

}  // namespace raftarium::evidence
