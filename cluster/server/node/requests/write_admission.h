// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// May a write be proposed, as far as the quota of this member's store goes? If not, the caller raises the alarm
// NOSPACE. The store checks again when it applies the entry (a member whose own store is full answers NOSPACE there).
// Used from one thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/node/node.h"

#include <cstdint>

namespace raftarium::node {

class WriteAdmission {
public:
    explicit WriteAdmission(Node& node) : m_node(node) {}

    // The error for the client, or none. `op` is one of mvcc::Request's, or one. `bytes` is at least what the write
    // adds to the store. The size is read each time, because writes through other members also use the space.
    template <typename Op>
    base::Status admit(const Op& op, std::int64_t bytes) {
        return surelyFits(bytes) ? base::Status() : check(op);
    }
    base::Status check(const mvcc::Request& request);

private:
    bool surelyFits(std::int64_t bytes) const;

    Node& m_node;
};

}  // namespace raftarium::node
