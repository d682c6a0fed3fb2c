// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/mutant/safety_checker.h"

#include <algorithm>

namespace raftarium::tools {

using observe::Property;

void SafetyChecker::inspect(const std::vector<const raft::Raft*>& members) {
    for (const raft::Raft* member : members) {
        const raft::Log& log = member->log();
        if (member->role() == raft::Role::leader) {
            const auto [known, first] = m_leaders.try_emplace(member->term(), member->id());
            if (!first && known->second != member->id()) breaks(Property::electionSafety);
            for (const auto& [index, entry] : m_committed)
                if (entry.seenIn < member->term() && log.termOrZero(index) != entry.term)
                    breaks(Property::leaderCompleteness);
        }
        for (raft::Index index = log.firstIndex(); index <= log.committed(); ++index)
            m_committed.try_emplace(index, Committed{log.termOrZero(index), member->term()});
    }
    for (std::size_t a = 0; a < members.size(); ++a)
        for (std::size_t b = a + 1; b < members.size(); ++b) compareLogs(*members[a], *members[b]);
}

// If both logs have the same term at an index, they must be identical up to that index.
void SafetyChecker::compareLogs(const raft::Raft& a, const raft::Raft& b) {
    bool same = false;
    const raft::Index first = std::max(a.log().firstIndex(), b.log().firstIndex());
    for (raft::Index index = std::min(a.log().lastIndex(), b.log().lastIndex()); index >= first; --index) {
        const bool equal = a.log().termOrZero(index) == b.log().termOrZero(index);
        if (same && !equal) return breaks(Property::logMatching);
        same = same || equal;
    }
}

void SafetyChecker::applied(const raft::Entry& entry) {
    const auto [known, first] = m_applied.try_emplace(entry.index, entry.term);
    if (!first && known->second != entry.term) breaks(Property::stateMachineSafety);
}

void SafetyChecker::answered(const raft::Entry& entry) { m_answered.push_back({entry.term, entry.index}); }

void SafetyChecker::served(std::size_t answers, const std::map<raft::Index, raft::Term>& applied) {
    for (std::size_t i = 0; i < answers; ++i) {
        const auto found = applied.find(m_answered[i].index);
        if (found == applied.end() || found->second != m_answered[i].term) breaks(Property::linearizability);
    }
}

}  // namespace raftarium::tools
