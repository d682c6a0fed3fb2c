// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// VoteTracker infers a node's campaigns, the votes that it casts, and the tally of the votes that it receives.
#pragma once

#include "cluster/control/evidence/core/entry_log.h"
#include "cluster/control/evidence/core/member_tracker.h"
#include "cluster/control/evidence/core/role_tracker.h"

#include <optional>
#include <set>

namespace raftarium::evidence {

class VoteTracker {
public:
    struct Parts {
        EventOutput& output;
        const Inbox& inbox;
        const EntryLog& log;
        const MemberTracker& members;
        RoleTracker& role;
    };
    VoteTracker(const Parts& parts, const telemetry::Pace& pace) : m_parts(parts), m_pace(pace) {}

    // Call this before the entries of the same write reach the log, because the vote depended on the log before them.
    void onHardState(const raft::HardState& state);
    void onRequestSent(const raft::Message& request);
    void onResponseSent(const raft::Message& response);
    void onResponseReceived(const raft::Message& response, const telemetry::Cause& cause);
    // The node is about to become the leader. Returns the message that completed the quorum, if it was seen.
    telemetry::Cause finishElection(raft::Term term);
    void tick() { ++m_ticksInCampaign; }

private:
    void startPreVote(raft::Term term);
    void startElection(raft::Term term, bool transfer, telemetry::Source source);
    void startTally(raft::Term term, bool preVote, telemetry::Source source);
    void publishTally(const Origin& origin);
    bool isCampaigning(raft::Term term, bool preVote) const;
    void grant(raft::NodeId candidate, telemetry::Source source);
    std::optional<telemetry::VoteResult> reasonToReject(const Received& request) const;
    void publishVote(const Received& request, telemetry::VoteResult result, telemetry::Source source);

    const Parts m_parts;
    const telemetry::Pace m_pace;
    telemetry::VoteTally m_tally;     // of the latest campaign
    telemetry::Cause m_decidingVote;  // of that campaign
    std::set<raft::NodeId> m_asked;   // in the latest pre-vote
    std::uint64_t m_ticksInCampaign = 0;
    raft::Term m_electionTerm = 0;  // of the node's latest real election
    raft::Term m_voteSentTerm = 0;  // the latest term in which its vote was seen on the wire
};

}  // namespace raftarium::evidence
