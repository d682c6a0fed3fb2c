// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lights during a play. A double vote is a breach already, but what it is good for is seen when there are two
// leaders: as soon as such a consequence is there, it is the one that is told.
#pragma once

#include "cluster/observe/checks/checker.h"

namespace raftarium::laboratory {

class Lights {
public:
    void add(const observe::Event& event) {
        m_all.add(event);
        const auto* const sent = std::get_if<observe::MessageSent>(&event.kind);
        const bool isVote = std::holds_alternative<observe::VoteCast>(event.kind) ||
                            (sent != nullptr && sent->message.kind == observe::MessageKind::voteGranted);
        if (!isVote) m_consequences.add(event);
    }
    const observe::MaybeViolation& broken() const {
        return m_consequences.violation() ? m_consequences.violation() : m_all.violation();
    }

private:
    observe::Checker m_all, m_consequences;
};

}  // namespace raftarium::laboratory
