// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These audits (base/audit.h) check what a node is about to write to its WAL. A mistake there would otherwise stay
// unnoticed until the next start, when the log can no longer be read.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/raft/types.h"

#include <string_view>
#include <vector>

namespace raftarium::storage {

// Checks that `frames` consists of whole, aligned records whose CRCs continue from `crc`.
base::Status auditCrcChain(std::string_view frames, std::uint32_t crc);

// WalOrderAudit follows the writes of a running node, and checks that they are in an order that Raft allows.
class WalOrderAudit {
public:
    explicit WalOrderAudit(raft::Index lastIndex) : m_lastIndex(lastIndex) {}

    // Entries must leave no gap and replace no committed entry. The term and the commit index never decrease.
    base::Status append(const std::vector<raft::Entry>& entries, const raft::HardState& state);
    // A snapshot from the leader replaces the whole log.
    base::Status installSnapshot(raft::Index index);

private:
    raft::Index m_lastIndex;
    raft::HardState m_state;
};

}  // namespace raftarium::storage
