// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SafetyChecker inspects all members at once and reports which of Raft's properties are violated. It checks outcomes
// (two leaders, or a leader that lacks a committed entry), not the disabled rule itself.
#pragma once

#include "cluster/observe/checks/violation.h"
#include "cluster/server/raft/raft.h"

#include <array>
#include <map>
#include <string>
#include <vector>

namespace raftarium::tools {

class SafetyChecker {
public:
    void inspect(const std::vector<const raft::Raft*>& members);
    void applied(const raft::Entry& entry);
    // Records that the write in this entry was acknowledged to a client.
    void answered(const raft::Entry& entry);
    std::size_t answers() const { return m_answered.size(); }
    // Records a read that began after `answers` acknowledged writes, served by a member that had applied these terms.
    void served(std::size_t answers, const std::map<raft::Index, raft::Term>& applied);

    bool broke(observe::Property property) const { return m_broken[static_cast<std::size_t>(property)]; }

private:
    struct Committed {
        raft::Term term = 0, seenIn = 0;
    };
    void breaks(observe::Property property) { m_broken[static_cast<std::size_t>(property)] = true; }
    void compareLogs(const raft::Raft& a, const raft::Raft& b);

    std::map<raft::Term, raft::NodeId> m_leaders;
    std::map<raft::Index, Committed> m_committed;
    std::map<raft::Index, raft::Term> m_applied;
    std::vector<raft::EntryId> m_answered;
    std::array<bool, observe::kPropertyCount> m_broken{};
};

}  // namespace raftarium::tools
