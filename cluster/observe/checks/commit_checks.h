// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is committed, over all members: at an index only one entry ever is, it has a majority behind it, it was not made
// by counting copies of an earlier term's entries (paper 5.4.2), and every later leader has it.
#pragma once

#include "cluster/observe/checks/member.h"
#include "cluster/observe/checks/violation.h"

#include <deque>
#include <map>

namespace raftarium::observe {

class CommitChecks {
public:
    MaybeViolation advanced(CheckedMember& member, const Event& event, const CommitAdvanced& commit,
                            const NameOf& nameOf);
    // Compares what is new among the member's committed entries. Call it when its log has grown or was replaced, too:
    // a commit may be told before the entries.
    MaybeViolation compare(CheckedMember& member, const NameOf& nameOf);
    MaybeViolation leads(const CheckedMember& member, const EventRef& by, const NameOf& nameOf);
    // Looks at the majority behind a leader's commit, once what it counted on has been told as well.
    MaybeViolation countMajority(CheckedMember& member, const NameOf& nameOf);

    std::uint64_t committed() const { return m_committed.last(); }
    std::uint64_t leadersChecked() const { return m_leadersChecked; }

private:
    static constexpr std::size_t kReportsMax = 4096, kTermsMax = 4096, kLeadersMax = 32;
    struct Report {
        std::uint64_t index = 0;  // committed up to here
        EventRef by;
    };
    struct Leader {
        EventRef by;
        TermRuns log;  // when it was elected
    };
    // Who first told that `index` is committed.
    EventRef reporterOf(std::uint64_t index, const EventRef& otherwise) const;
    Fact committedFact(std::uint64_t index, std::uint64_t term, const EventRef& by, const NameOf& nameOf) const;
    MaybeViolation leaderHas(const Leader& leader, std::uint64_t term, std::uint64_t upTo, const NameOf& nameOf) const;

    TermRuns m_committed;
    std::deque<Report> m_reports;
    std::map<std::uint64_t, Report> m_byTerm;   // the highest index known to be committed by members in a term
    std::map<std::uint64_t, Leader> m_leaders;  // the newest, by term
    std::uint64_t m_leadersChecked = 0;
};

}  // namespace raftarium::observe
