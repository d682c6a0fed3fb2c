// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/member_change_judge.h"

#include "cluster/inspect/database/member_database.h"

namespace raftarium::inspect {

MemberChangeJudge::MemberChangeJudge(const MemberLog& log, const MemberFiles* files) {
    // A running member's database is expensive to copy.
    if (files != nullptr && !files->inUse) {
        if (const auto database = openMemberDatabase(*files)) {
            m_stored = storedMembership(**database);
            m_storedIndex = (*database)->status() && !m_stored.members.empty() ? (*database)->consistentIndex() : 0;
        }
    }
    const MembershipHistory history =
        MembershipHistory::read(log, files != nullptr ? files->snapDirectory : "", m_stored, m_storedIndex);
    if (!history.configurations.empty())
        m_configurations.emplace(history.configurations.front(), history.configurations.front());
    else if (log.lastIndex == 0)
        m_configurations.emplace(Configuration(), Configuration());
}

EntryOutcome MemberChangeJudge::judge(const raft::Entry& entry) {
    EntryOutcome outcome{.index = entry.index, .mayBeRejected = true};
    if (!m_configurations || entry.index <= m_configurations->first.index) return outcome;
    const base::Status strict = applyMemberChange(m_configurations->first, entry, m_stored);
    const base::Status lax = applyMemberChange(m_configurations->second, entry, m_stored, entry.index > m_storedIndex);
    outcome.mayBeRejected = strict.ok() != lax.ok();
    if (!strict && !lax) outcome.error = strict.error().text;
    return outcome;
}

}  // namespace raftarium::inspect
