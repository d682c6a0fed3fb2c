// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements v3lockpb.Lock for clients that do not build their own locks from transactions and watches.
#pragma once

#include "cluster/server/rpc/call/method_table.h"

namespace raftarium::rpc {

// `table` must contain the KV, Lease and Watch methods before the first call. Both arguments must outlive all calls.
void registerLockMethods(MethodTable& table, EdgeThread& edge);

}  // namespace raftarium::rpc
