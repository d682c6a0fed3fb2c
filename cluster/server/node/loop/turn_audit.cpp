// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/loop/turn_audit.h"

#include "cluster/common/base/audit.h"

namespace raftarium::node {

base::Status TurnAudit::check(const NodeStatus& status, const mvcc::Store& store) {
    constexpr std::size_t kRowsPerTurn = 2;
    if (auto indexes = checkIndexes(status); !indexes) return indexes;
    m_previous = status;
    if (m_turnsUntilStoreAudit > 0) {
        --m_turnsUntilStoreAudit;
        return {};
    }
    const auto cost = store.audit();
    if (!cost) return cost.error();
    m_turnsUntilStoreAudit = *cost / kRowsPerTurn;
    return {};
}

base::Status TurnAudit::checkIndexes(const NodeStatus& status) const {
    struct Bound {
        const char* name;
        std::uint64_t value;
        const char* limitName;
        std::uint64_t limit;
    };
    const Bound bounds[] = {
        {"the applied index", status.applied, "the commit index", status.commit},
        {"the applied index", status.applied, "the durable index", status.durableIndex},
        {"the commit index", status.commit, "the last index", status.lastIndex},
        {"the previous term", m_previous.term, "the term", status.term},
        {"the previous commit index", m_previous.commit, "the commit index", status.commit},
        {"the previous applied index", m_previous.applied, "the applied index", status.applied},
    };
    for (const Bound& bound : bounds) {
        if (bound.value <= bound.limit) continue;
        return base::brokenInvariant(std::string(bound.name) + " " + std::to_string(bound.value) + " exceeds " +
                                     bound.limitName + " " + std::to_string(bound.limit));
    }
    return {};
}

}  // namespace raftarium::node
