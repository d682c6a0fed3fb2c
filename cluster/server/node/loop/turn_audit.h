// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TurnAudit checks a node's invariants at the end of each turn of the Raft loop (see base/audit.h).
#pragma once

#include "cluster/server/mvcc/store.h"
#include "cluster/server/node/status.h"

namespace raftarium::node {

class TurnAudit {
public:
    // The indexes are checked in every turn. The store is checked less often as it grows, so that the average cost of
    // a turn stays constant.
    base::Status check(const NodeStatus& status, const mvcc::Store& store);

private:
    base::Status checkIndexes(const NodeStatus& status) const;

    NodeStatus m_previous;
    std::size_t m_turnsUntilStoreAudit = 0;
};

}  // namespace raftarium::node
