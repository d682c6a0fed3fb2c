// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DeclaredGaps collects the log entries and key changes that a busy node says it has left out of its telemetry. A gap
// excuses only what falls into its range, and no more events than it counts.
#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::e2e {

class DeclaredGaps {
public:
    // Takes the events of one node, in order.
    void add(const observe::Event& event);

    // These return true if a gap covers the missing event, and deduct it from the gap. Call them in ascending order.
    bool excuseEntry(std::uint64_t index) { return excuse(m_entries, index); }
    bool excuseChange(std::uint64_t revision) { return excuse(m_changes, revision); }

    std::string describe() const;

private:
    struct Gap {
        std::uint64_t first = 0, last = 0, count = 0;
    };
    struct ReportedRevision {
        observe::TimeNs atNs = 0;
        std::uint64_t revision = 0;
    };

    static bool excuse(std::vector<Gap>& gaps, std::uint64_t position);
    void addRevision(observe::TimeNs atNs, std::int64_t revision);
    void addLost(observe::TimeNs atNs, std::uint64_t count);

    std::vector<Gap> m_entries, m_changes;
    std::size_t m_closedChanges = 0;  // later gaps extend to the next reported revision
    std::vector<ReportedRevision> m_revisions{{}};
};

}  // namespace raftarium::e2e
