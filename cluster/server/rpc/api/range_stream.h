// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements KV/RangeStream from etcd 3.7, which returns a range of any size in small parts, all at one
// revision. The next part is read only after the client has received the previous one, so a stream buffers one part and
// blocks nobody. Compacting past the stream's revision ends it.
#pragma once

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/call/work_thread.h"

namespace raftarium::rpc {

void registerRangeStream(MethodTable& table, const ApiContext& context, WorkThread& work);

}  // namespace raftarium::rpc
