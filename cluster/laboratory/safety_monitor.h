// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SafetyMonitor runs the safety checks while a schedule is played. A double vote is already a violation, but its
// consequence, two leaders, shows better why the rule exists. So a consequence is reported in preference to the vote.
#pragma once

#include "cluster/observe/checks/checker.h"

namespace raftarium::laboratory {

class SafetyMonitor {
public:
    void add(const observe::Event& event) {
        m_all.add(event);
        const auto* const sent = std::get_if<observe::MessageSent>(&event.kind);
        const bool isVote = std::holds_alternative<observe::VoteCast>(event.kind) ||
                            (sent != nullptr && sent->message.kind == observe::MessageKind::voteGranted);
        if (!isVote) m_consequences.add(event);
    }
    // Forgets a violation and continues from this state.
    void restartAt(const observe::ClusterState& state) {
        m_all.beginAt(state);
        m_consequences.beginAt(state);
    }
    const observe::MaybeViolation& broken() const {
        return m_consequences.violation() ? m_consequences.violation() : m_all.violation();
    }

private:
    observe::Checker m_all, m_consequences;
};

}  // namespace raftarium::laboratory
