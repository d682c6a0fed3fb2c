// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements v3electionpb.Election, in which clients elect a leader among themselves and observe the value
// that it proclaims. It is unrelated to Raft leader election.
#pragma once

#include "cluster/server/rpc/call/method_table.h"

namespace raftarium::rpc {

// `table` must contain the KV, Lease and Watch methods before the first call. Both arguments must outlive all calls.
void registerElectionMethods(MethodTable& table, EdgeThread& edge);

}  // namespace raftarium::rpc
