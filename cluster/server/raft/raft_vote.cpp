// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This source decides whether a node grants its vote. raft_candidate.cpp requests and counts votes.
#include "cluster/server/raft/mutant.h"
#include "cluster/server/raft/raft.h"

#include <utility>

namespace raftarium::raft {

void Raft::handleVoteRequest(const Message& message) {
    const bool preVote = message.type == MessageType::preVote;
    const bool mayVote = m_vote == message.from || (m_vote == kNone && m_lead == kNone) ||
                         (preVote && message.term > m_term) || mutated(Mutant::voteTwice);
    const bool upToDate = m_log.isUpToDate({message.logTerm, message.index}) || mutated(Mutant::skipVoteLogCheck);
    traceVoteRules(message, mayVote);
    Message response;
    response.type = preVote ? MessageType::preVoteResp : MessageType::voteResp;
    response.to = message.from;
    if (mayVote && upToDate) {
        traceVote(message, VoteResult::granted);
        // The response to a pre-vote has the request's term, and this node's own term does not change.
        response.term = message.term;
        send(std::move(response));
        if (!preVote) {
            m_electionElapsedTicks = m_waitedOutTicks = 0;
            m_vote = message.from;
            addTrace(trace::ElectionTimerReset{});
        }
        return;
    }
    if (mayVote) {
        traceVote(message, VoteResult::logBehind);
    } else {
        traceVote(message, m_vote != kNone ? VoteResult::alreadyVoted : VoteResult::leaderKnown);
    }
    response.term = m_term;
    response.reject = true;
    send(std::move(response));
}

void Raft::traceVote(const Message& request, VoteResult result) {
    trace::VoteCast vote;
    vote.candidate = request.from;
    vote.term = request.term;
    vote.preVote = request.type == MessageType::preVote;
    vote.result = result;
    const EntryId own = m_log.lastEntry();
    vote.candidateLastTerm = request.logTerm;
    vote.candidateLastIndex = request.index;
    vote.ownLastTerm = own.term;
    vote.ownLastIndex = own.index;
    vote.votedFor = result == VoteResult::granted && !vote.preVote ? request.from : m_vote;
    addTrace(vote);
}

}  // namespace raftarium::raft
