// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/evidence/core/vote_tracker.h"

#include "cluster/server/node/telemetry/telemetry_enums.h"
#include "cluster/server/raft/raft.h"

#include <algorithm>

namespace raftarium::evidence {

using raft::MessageType;
using telemetry::Role;
using telemetry::RoleCause;
using telemetry::Source;
using telemetry::VoteResult;

void VoteTracker::onHardState(const raft::HardState& state) {
    RoleTracker& role = m_parts.role;
    if (state.term < role.term()) return;
    if (state.vote == role.self()) {
        if (state.term > role.term() || role.votedFor() != role.self()) startElection(state.term, false, Source::disk);
        return;
    }
    role.adoptTerm(state.term, state.vote, Source::disk);
    if (state.vote != raft::kNone) grant(state.vote, Source::disk);
}

void VoteTracker::onRequestSent(const raft::Message& request) {
    const RoleTracker& role = m_parts.role;
    if (request.type == MessageType::vote) {
        // If the node already knows a leader in this term, the request was seen late.
        const bool isNew =
            request.term > role.term() ||
            (request.term == role.term() && request.term > m_electionTerm && role.leader() == raft::kNone);
        if (isNew) startElection(request.term, request.context.view() == raft::kTransferContext, Source::wire);
        m_voteSentTerm = std::max(m_voteSentTerm, request.term);
        return;
    }
    if (request.term <= role.term()) return;
    // The requests of one round travel on separate connections, so the last one may be seen after the round is over.
    constexpr std::uint64_t kTicksPerRound = 4;
    const bool sameRound = m_tally.preVote && m_tally.term == request.term && !m_asked.contains(request.to) &&
                           m_ticksInCampaign < kTicksPerRound;
    if (!sameRound) startPreVote(request.term);
    m_asked.insert(request.to);
}

void VoteTracker::startPreVote(raft::Term term) {
    m_parts.role.becomePreCandidate(term - 1);
    m_asked.clear();
    startTally(term, true, Source::wire);
}

void VoteTracker::startElection(raft::Term term, bool transfer, Source source) {
    const Received* timeoutNow = m_parts.inbox.latestInTerm(MessageType::timeoutNow, term - 1);
    RoleCause cause = RoleCause::unknown;
    Origin origin{source};
    if (isCampaigning(term, true)) {
        cause = RoleCause::preVoteWon;
        origin.cause = m_decidingVote;
    } else if (transfer || timeoutNow) {
        cause = RoleCause::transfer;
        origin.cause = causeOf(timeoutNow);
    } else if (m_pace.tickNs != 0 && !m_pace.preVote) {
        cause = RoleCause::electionTimeout;
    }
    m_parts.role.becomeCandidate(term, cause, origin);
    m_electionTerm = term;
    startTally(term, false, source);
}

void VoteTracker::startTally(raft::Term term, bool preVote, Source source) {
    const raft::NodeId self = m_parts.role.self();
    const MessageType type = preVote ? MessageType::preVote : MessageType::vote;
    publishVote({type, self, term, m_parts.log.lastTerm(), m_parts.log.lastIndex()}, VoteResult::granted, source);
    m_tally = {term, preVote, {self}, {}};
    m_decidingVote = {};
    m_ticksInCampaign = 0;
    publishTally({source});
}

bool VoteTracker::isCampaigning(raft::Term term, bool preVote) const {
    return m_tally.term == term && m_tally.preVote == preVote &&
           m_parts.role.role() == (preVote ? Role::preCandidate : Role::candidate);
}

void VoteTracker::publishTally(const Origin& origin) {
    const raft::JointVoters voters = m_parts.members.voters();
    if (voters.incoming.empty()) return;
    const auto voteOf = [this](raft::NodeId id) {
        return static_cast<int>(std::ranges::count(m_tally.granted, id) - std::ranges::count(m_tally.refused, id));
    };
    m_tally.needed = static_cast<std::uint32_t>(raft::majorityOf(voters.incoming.size()));
    m_tally.result = node::valueOf(voters.vote(voteOf));
    m_parts.output.add(m_tally, origin);
}

void VoteTracker::onResponseReceived(const raft::Message& response, const telemetry::Cause& cause) {
    const bool preVote = response.type == MessageType::preVoteResp;
    // A rejected pre-vote carries the voter's own term, which is one less than the campaign's if the vote counts.
    const raft::Term term = preVote && response.reject ? response.term + 1 : response.term;
    if (!isCampaigning(term, preVote) || m_tally.result != telemetry::TallyResult::pending) return;
    if (std::ranges::count(m_tally.granted, response.from) + std::ranges::count(m_tally.refused, response.from) > 0)
        return;
    (response.reject ? m_tally.refused : m_tally.granted).push_back(response.from);
    publishTally({Source::wire, cause});
    if (m_tally.result == telemetry::TallyResult::won) m_decidingVote = cause;
    if (m_tally.result == telemetry::TallyResult::lost)
        m_parts.role.stepDown(RoleCause::voteLost, {Source::wire, cause});
}

telemetry::Cause VoteTracker::finishElection(raft::Term term) {
    m_electionTerm = term;
    if (!isCampaigning(term, false)) return {};
    if (m_tally.result == telemetry::TallyResult::pending && m_tally.needed > 0) {
        // The deciding votes were not seen, so the tally must not claim that fewer were enough.
        m_tally = {term, false, {}, {}, m_tally.needed, telemetry::TallyResult::won};
        m_parts.output.add(m_tally, {});
    }
    return m_decidingVote;
}

void VoteTracker::onResponseSent(const raft::Message& response) {
    RoleTracker& role = m_parts.role;
    const bool preVote = response.type == MessageType::preVoteResp;
    const Received* request = m_parts.inbox.latest(preVote ? MessageType::preVote : MessageType::vote, response.to);
    if (preVote && !response.reject) {
        if (request && request->term == response.term) publishVote(*request, VoteResult::granted, Source::wire);
        return;
    }
    role.adoptTerm(response.term, response.reject ? raft::kNone : response.to, Source::wire);
    if (response.term != role.term()) return;
    if (!response.reject) {
        grant(response.to, Source::wire);
        m_voteSentTerm = response.term;
    } else if (request && (preVote || request->term == response.term)) {
        if (const auto reason = reasonToReject(*request)) publishVote(*request, *reason, Source::wire);
    }
}

void VoteTracker::grant(raft::NodeId candidate, Source source) {
    RoleTracker& role = m_parts.role;
    if (role.votedFor() == candidate) return;
    role.setVote(candidate);
    // A VoteCast names the candidate's last entry, which only its request tells.
    if (const Received* request = m_parts.inbox.termCause(role.term(), candidate))
        publishVote(*request, VoteResult::granted, source);
    else
        m_parts.output.requestState();
}

std::optional<VoteResult> VoteTracker::reasonToReject(const Received& request) const {
    const RoleTracker& role = m_parts.role;
    if (request.term < role.term()) return VoteResult::oldTerm;
    const bool behind =
        std::pair(request.logTerm, request.index) < std::pair(m_parts.log.lastTerm(), m_parts.log.lastIndex());
    if (request.term == role.term() && role.votedFor() != request.from) {
        // A vote that is in the WAL but not yet on the wire may have been cast after this rejection.
        if (role.votedFor() != raft::kNone && (m_voteSentTerm == role.term() || !behind))
            return VoteResult::alreadyVoted;
        if (role.votedFor() == raft::kNone && role.leader() != raft::kNone) return VoteResult::leaderKnown;
    }
    return behind ? std::optional(VoteResult::logBehind) : std::nullopt;
}

void VoteTracker::publishVote(const Received& request, VoteResult result, Source source) {
    m_parts.output.add(
        telemetry::VoteCast{request.from, request.term, request.type == MessageType::preVote, result, request.logTerm,
                            request.index, m_parts.log.lastTerm(), m_parts.log.lastIndex(), m_parts.role.votedFor()},
        {source, request.cause});
}

}  // namespace raftarium::evidence
