// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KV/RangeStream of etcd 3.7: a range of any size in small parts, all of one revision. The next part is read when the
// client has taken the last one, so a stream holds one part and keeps nobody waiting. A compaction beyond its revision
// ends it.
#pragma once

#include "cluster/rpc/api/api_context.h"
#include "cluster/rpc/call/work_thread.h"

namespace raftarium::rpc {

void registerRangeStream(MethodTable& table, const ApiContext& context, WorkThread& work);

}  // namespace raftarium::rpc
