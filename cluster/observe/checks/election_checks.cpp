// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/election_checks.h"

#include <tuple>

namespace raftarium::observe {

namespace {

Fact leaderFact(const EventRef& by, const std::string& name, std::uint64_t term, bool bySending) {
    if (bySending)
        return {by, {RAFTARIUM_TEXT("Checks", "{0} sends messages as the leader of term {1}."), {name, term}}};
    return {by, {RAFTARIUM_TEXT("Checks", "{0} is the leader in term {1}."), {name, term}}};
}

Fact voteFact(const EventRef& by, const std::string& voter, const std::string& candidate, std::uint64_t term) {
    if (voter == candidate) return {by, {RAFTARIUM_TEXT("Checks", "{0} votes for itself in term {1}."), {voter, term}}};
    return {by, {RAFTARIUM_TEXT("Checks", "{0} votes for {1} in term {2}."), {voter, candidate, term}}};
}

}  // namespace

MaybeViolation ElectionChecks::leads(const CheckedMember& member, std::uint64_t term, const EventRef& by, Proof proof,
                                     const NameOf& nameOf) {
    if (term == 0) return std::nullopt;
    const auto [known, first] = m_leaders.try_emplace(term, Leader{member.id, by, proof});
    if (first) {
        ++m_leaderCount;
        if (m_leaders.size() > kTermsMax) m_leaders.erase(m_leaders.begin());
        return std::nullopt;
    }
    Leader& other = known->second;
    if (proof == Proof::unconfirmedPoll) return std::nullopt;
    if (other.proof == Proof::unconfirmedPoll) other = {member.id, by, proof};
    if (other.node == member.id) return std::nullopt;
    return violationOf(Property::electionSafety, {RAFTARIUM_TEXT("Checks", "A term has at most one leader."), {}},
                       leaderFact(other.by, nameOf(other.node), term, other.proof == Proof::message),
                       leaderFact(by, nameOf(member.id), term, proof == Proof::message));
}

MaybeViolation ElectionChecks::votes(NodeId voter, NodeId candidate, std::uint64_t term, const EventRef& by,
                                     const NameOf& nameOf) {
    const auto [known, first] = m_votes.try_emplace({term, voter}, Vote{candidate, by});
    if (first) {
        ++m_voteCount;
        if (m_votes.size() > kTermsMax) m_votes.erase(m_votes.begin());
        return std::nullopt;
    }
    const Vote& other = known->second;
    if (other.candidate == candidate) return std::nullopt;
    return violationOf(Property::electionSafety,
                       {RAFTARIUM_TEXT("Checks", "A node votes for at most one candidate per term."), {}},
                       voteFact(other.by, nameOf(voter), nameOf(other.candidate), term),
                       voteFact(by, nameOf(voter), nameOf(candidate), term));
}

MaybeViolation ElectionChecks::logIsNewEnough(const Event& event, const VoteCast& vote, const NameOf& nameOf) {
    if (vote.preVote || vote.result != VoteResult::granted) return std::nullopt;
    const EventRef by = refOf(event);
    const bool older =
        std::tie(vote.candidateLastTerm, vote.candidateLastIndex) < std::tie(vote.ownLastTerm, vote.ownLastIndex);
    if (!older) return std::nullopt;
    const std::string voter = nameOf(event.node), candidate = nameOf(vote.candidate);
    return violationOf(
        Property::leaderCompleteness,
        {RAFTARIUM_TEXT("Checks",
                        "A node votes for a candidate only if the candidate’s log is at least as up to date as the "
                        "node’s own log."),
         {}},
        {by,
         {RAFTARIUM_TEXT("Checks", "{0}’s log ends at term {1}, index {2}."),
          {voter, vote.ownLastTerm, vote.ownLastIndex}}},
        {by,
         {RAFTARIUM_TEXT("Checks", "In term {1}, {0} votes for {2}, whose log ends at term {3}, index {4}."),
          {voter, vote.term, candidate, vote.candidateLastTerm, vote.candidateLastIndex}}});
}

}  // namespace raftarium::observe
