// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/commit_checks.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

base::Text oneEntryRule() {
    return {RAFTARIUM_TEXT("Checks",
                           "Only one entry is ever committed at a given index, and every node applies that entry."),
            {}};
}

// Members of this half that have the entry, and how many are needed.
bool hasMajority(const std::vector<NodeId>& voters, const std::map<NodeId, std::uint64_t>& match, std::uint64_t index,
                 std::size_t& have) {
    have = 0;
    for (const NodeId voter : voters) {
        const auto known = match.find(voter);
        // Of whom nothing was told, the leader may know.
        have += known == match.end() || known->second >= index;
    }
    return voters.empty() || have >= voters.size() / 2 + 1;
}

}  // namespace

EventRef CommitChecks::reporterOf(std::uint64_t index, const EventRef& otherwise) const {
    const auto found =
        std::lower_bound(m_reports.begin(), m_reports.end(), index,
                         [](const Report& report, std::uint64_t wanted) { return report.index < wanted; });
    return found == m_reports.end() ? otherwise : found->by;
}

Fact CommitChecks::committedFact(std::uint64_t index, std::uint64_t term, const EventRef& by,
                                 const NameOf& nameOf) const {
    return {
        by,
        {RAFTARIUM_TEXT("Checks", "{0} reports entry {1} of term {2} as committed."), {nameOf(by.node), index, term}}};
}

MaybeViolation CommitChecks::advanced(CheckedMember& member, const Event& event, const CommitAdvanced& commit,
                                      const NameOf& nameOf) {
    const EventRef by = refOf(event);
    const std::uint64_t known = m_committed.termAt(commit.index);
    const bool isTermCertain = !member.isInferred() || (event.source != Source::polled && commit.term == member.term);
    if (known != 0 && commit.term != 0 && known != commit.term && isTermCertain) {
        return violationOf(Property::stateMachineSafety, oneEntryRule(),
                           committedFact(commit.index, known, reporterOf(commit.index, by), nameOf),
                           committedFact(commit.index, commit.term, by, nameOf));
    }
    // An inferred leader's commit may be one that it learned as a follower, and its acknowledgments may be seen later.
    const bool counts = member.leads && !member.isInferred() && commit.index > member.commit;
    if (counts && commit.term != 0 && commit.term < member.term) {
        const std::string name = nameOf(member.id);
        return violationOf(
            Property::leaderCompleteness,
            {RAFTARIUM_TEXT(
                 "Checks",
                 "A leader commits entries from earlier terms only by committing an entry from its own term."),
             {}},
            {member.leadsBy, {RAFTARIUM_TEXT("Checks", "{0} is the leader in term {1}."), {name, member.term}}},
            {by,
             {RAFTARIUM_TEXT("Checks", "{0} commits up to entry {1}, which is from term {2}, by counting replicas."),
              {name, commit.index, commit.term}}});
    }
    if (commit.index >= member.commit) member.commitBy = by;
    member.commit = std::max(member.commit, commit.index);
    if (counts) member.counted = CheckedMember::Counted{commit.index, by};
    return compare(member, nameOf);
}

MaybeViolation CommitChecks::compare(CheckedMember& member, const NameOf& nameOf) {
    const std::uint64_t upTo = std::min(member.commit, member.log.last());
    if (member.log.empty() || upTo <= member.compared) return std::nullopt;
    // An inferred log can lag and still show entries that were replaced. Up to an entry of the current term, it cannot.
    if (member.isInferred() && (member.term == 0 || member.log.termAt(upTo) != member.term)) return std::nullopt;
    const std::uint64_t from = std::max(member.compared + 1, member.log.first());
    if (const std::uint64_t index = firstDifference(m_committed, member.log, from, upTo)) {
        return violationOf(Property::stateMachineSafety, oneEntryRule(),
                           committedFact(index, m_committed.termAt(index), reporterOf(index, member.commitBy), nameOf),
                           committedFact(index, member.log.termAt(index), member.commitBy, nameOf));
    }
    member.compared = upTo;
    if (upTo > m_committed.last()) {
        std::uint64_t next = std::max(m_committed.last() + 1, member.log.first());
        if (m_committed.empty()) m_committed.clear(next - 1);
        for (std::size_t run = member.log.find(next); next <= upTo; ++run) {
            const std::uint64_t end = std::min(upTo, member.log.endOf(run));
            m_committed.extend(next, end, member.log.runs()[run].term);
            next = end + 1;
        }
        m_reports.push_back({upTo, member.commitBy});
        if (m_reports.size() > kReportsMax) m_reports.pop_front();
    }
    if (member.term == 0) return std::nullopt;
    Report& inTerm = m_byTerm[member.term];
    if (upTo > inTerm.index) inTerm = {upTo, member.commitBy};
    if (m_byTerm.size() > kTermsMax) m_byTerm.erase(m_byTerm.begin());
    for (auto leader = m_leaders.upper_bound(member.term); leader != m_leaders.end(); ++leader)
        if (auto violation = leaderHas(leader->second, leader->first, upTo, nameOf)) return violation;
    return std::nullopt;
}

MaybeViolation CommitChecks::leaderHas(const Leader& leader, std::uint64_t term, std::uint64_t upTo,
                                       const NameOf& nameOf) const {
    std::uint64_t missing = firstDifference(m_committed, leader.log, 1, upTo);
    if (missing == 0 && leader.log.last() < upTo) missing = leader.log.last() + 1;
    if (missing == 0) return std::nullopt;
    const std::string name = nameOf(leader.by.node);
    const std::uint64_t has = leader.log.termAt(missing);
    Fact lacks{leader.by,
               {RAFTARIUM_TEXT("Checks", "{0} is the leader in term {1}, and its log ends at index {2}."),
                {name, term, leader.log.last()}}};
    if (has != 0)
        lacks.text = {
            RAFTARIUM_TEXT("Checks", "{0} is the leader in term {1} and has an entry from term {2} at index {3}."),
            {name, term, has, missing}};
    return violationOf(
        Property::leaderCompleteness,
        {RAFTARIUM_TEXT("Checks", "Once an entry is committed, every later leader has that entry in its log."), {}},
        committedFact(missing, m_committed.termAt(missing), reporterOf(missing, leader.by), nameOf), std::move(lacks));
}

MaybeViolation CommitChecks::leads(const CheckedMember& member, const EventRef& by, const NameOf& nameOf) {
    if (!member.told) return std::nullopt;
    // An inferred log is complete only once it shows the leader's first entry.
    if (member.isInferred() && (member.log.lastTerm() != member.term || m_leaders.contains(member.term)))
        return std::nullopt;
    const Leader& leader = m_leaders.insert_or_assign(member.term, Leader{by, member.log}).first->second;
    ++m_leadersChecked;
    std::uint64_t upTo = 0;
    for (auto term = m_byTerm.begin(); term != m_byTerm.end() && term->first < member.term; ++term)
        upTo = std::max(upTo, term->second.index);
    auto violation = upTo == 0 ? std::nullopt : leaderHas(leader, member.term, upTo, nameOf);
    if (m_leaders.size() > kLeadersMax) m_leaders.erase(m_leaders.begin());
    return violation;
}

MaybeViolation CommitChecks::countMajority(CheckedMember& member, const NameOf& nameOf) {
    if (!member.counted) return std::nullopt;
    const CheckedMember::Counted counted = *member.counted;
    member.counted.reset();
    if (!member.leads || counted.by.atNs < member.leadsBy.atNs) return std::nullopt;
    std::size_t have = 0;
    const std::vector<NodeId>* lacking = nullptr;
    if (!hasMajority(member.voters, member.match, counted.index, have))
        lacking = &member.voters;
    else if (!hasMajority(member.votersOutgoing, member.match, counted.index, have))
        lacking = &member.votersOutgoing;
    if (!lacking) return std::nullopt;
    const std::string name = nameOf(member.id);
    return violationOf(
        Property::leaderCompleteness,
        {RAFTARIUM_TEXT("Checks", "An entry is committed once a majority of the voters has stored it."), {}},
        {counted.by, {RAFTARIUM_TEXT("Checks", "{0} commits entry {1}."), {name, counted.index}}},
        {counted.by,
         {RAFTARIUM_TEXT("Checks", "Only {0} of {1} voters have acknowledged the entry."), {have, lacking->size()}}});
}

}  // namespace raftarium::observe
