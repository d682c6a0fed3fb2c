// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the rules of the protocol were decided on, for those who watch. Nothing here decides anything.
#include "cluster/server/raft/raft.h"

#include <algorithm>

namespace raftarium::raft {

namespace {

template <typename Has>
std::uint64_t countIn(const VoterSet& voters, const Has& has) {
    return static_cast<std::uint64_t>(std::count_if(voters.begin(), voters.end(), has));
}

void put(trace::RuleTested& event, std::uint64_t value) {
    if (event.count < event.values.size()) event.values[event.count++] = value;
}

}  // namespace

void Raft::tested(Rule rule, std::initializer_list<std::uint64_t> values) {
    if (!m_rulesTraced) return;
    trace::RuleTested event{rule};
    for (const std::uint64_t value : values) put(event, value);
    addTrace(event);
}

// Adds how many voters `has` holds for and how many are needed; in a joint configuration for the old voters too.
template <typename Has>
void Raft::testedOnVoters(Rule rule, std::initializer_list<std::uint64_t> values, const Has& has) {
    const JointVoters& voters = m_tracker.configuration.voters;
    trace::RuleTested event{rule};
    for (const std::uint64_t value : values) put(event, value);
    put(event, countIn(voters.incoming, has));
    put(event, majorityOf(voters.incoming.size()));
    if (voters.isJoint()) {
        put(event, countIn(voters.outgoing, has));
        put(event, majorityOf(voters.outgoing.size()));
    }
    addTrace(event);
}

void Raft::traceVoteRules(const Message& request, bool mayVote) {
    if (!m_rulesTraced) return;
    const bool preVote = request.type == MessageType::preVote;
    tested(Rule::oneVotePerTerm, {request.term, m_vote, request.from, m_lead, m_term, preVote ? 1U : 0U});
    const EntryId own = m_log.lastEntry();
    if (mayVote) tested(Rule::logUpToDate, {request.logTerm, request.index, own.term, own.index, request.from});
}

void Raft::traceVoteCount(Term term, bool preVote) {
    if (!m_rulesTraced) return;
    const JointVoters& voters = m_tracker.configuration.voters;
    const auto granted = [this](NodeId id) { return m_tracker.answerOf(id) > 0; };
    const auto refused = [this](NodeId id) { return m_tracker.answerOf(id) < 0; };
    trace::RuleTested event{Rule::majorityElects};
    const std::uint64_t first[] = {term,
                                   countIn(voters.incoming, granted),
                                   countIn(voters.incoming, refused),
                                   majorityOf(voters.incoming.size()),
                                   voters.incoming.size(),
                                   preVote ? 1U : 0U};
    for (const std::uint64_t value : first) put(event, value);
    if (voters.isJoint()) {
        put(event, countIn(voters.outgoing, granted));
        put(event, countIn(voters.outgoing, refused));
        put(event, voters.outgoing.size());
    }
    addTrace(event);
}

void Raft::tracePreviousEntry(const Message& append) {
    if (!m_rulesTraced) return;
    tested(Rule::logMatching,
           {append.index, append.logTerm, m_log.termOrZero(append.index), m_log.lastIndex(), append.from});
}

// Looks for entries that an append has replaced, in what was traced since it began.
void Raft::traceReplaced(std::size_t tracedBefore) {
    if (!m_rulesTraced) return;
    for (std::size_t place = tracedBefore; place < m_trace.size(); ++place) {
        const auto* removed = std::get_if<trace::LogTruncated>(&m_trace[place]);
        if (!removed) continue;
        const trace::LogTruncated old = *removed;
        return tested(Rule::conflictTruncated, {old.first, old.firstTerm, m_log.termOrZero(old.first), old.last});
    }
}

// `acknowledged`: by the answer that was counted just now; 0 if the voters changed. Either it moves the index that a
// majority has, or it shows how many are missing.
void Raft::traceCommitRules(Index acknowledged) {
    if (!m_rulesTraced) return;
    const Index reached = m_tracker.committed();
    const bool moves = reached > m_log.committed() && reached != kEveryIndex;
    const Index index = moves ? reached : acknowledged;
    if (index <= m_log.committed()) return;
    testedOnVoters(Rule::majorityCommits, {index}, [this, index](NodeId id) {
        const Progress* progress = m_tracker.peers.find(id);
        return progress && progress->match >= index;
    });
    if (moves) tested(Rule::commitOwnTermOnly, {index, m_log.termOrZero(index), m_term});
}

void Raft::traceQuorumCheck() {
    if (!m_rulesTraced) return;
    testedOnVoters(Rule::checkQuorum, {}, [this](NodeId id) {
        const Progress* progress = m_tracker.peers.find(id);
        return progress && progress->recentActive;
    });
}

void Raft::traceReadRule(Index index, const VoterSet& confirmed) {
    if (!m_rulesTraced) return;
    testedOnVoters(Rule::readIndexConfirmed, {index}, [&confirmed](NodeId id) { return containsId(confirmed, id); });
}

}  // namespace raftarium::raft
