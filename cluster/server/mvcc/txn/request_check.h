// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcd's checks of a request before it is proposed.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <cstddef>
#include <cstdint>

namespace raftarium::mvcc {

// Deeper txns are refused. Each takes two levels of messages, and members of etcd 3.7 end where they have to read more
// than 10,000. What a log already has is applied at any depth.
inline constexpr std::size_t kTxnDepthMax = 4900;

// Empty keys, contradicting flags, too many operations (of a txn with all those that it stands in), and the
// duplicate-key rule: a txn may not put a key twice, or both put and delete it.
base::Status checkRequest(const Request& request, int maxTxnOps);
// The same for a single operation.
base::Status check(const RangeOp& op);
base::Status check(const PutOp& op);
base::Status check(const DeleteOp& op);

// The bytes that the quota counts for a request: 256 + key + value for a put, 64 for a lease, the larger branch for a
// txn, at any depth. Requests that count 0 are always admitted.
std::int64_t quotaCost(const Request& request);
// Does it count without the txns nested in it? Members of etcd 3.4 and 3.5 look no deeper: while NOSPACE is on they
// refuse such entries of the log and apply the others, and all members must do the same.
bool growsOpenly(const Request& request);

}  // namespace raftarium::mvcc
