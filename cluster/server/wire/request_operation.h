// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions read the operation in a log entry or a request without building a protobuf message, so they are fast
// enough for every entry that a node appends. They accept any bytes, and never copy a password or a token.
#pragma once

#include "cluster/common/telemetry/operation.h"
#include "cluster/server/raft/types.h"

#include <string_view>

namespace raftarium::wire {

// `request` is an etcdserverpb.InternalRaftRequest, or the older etcdserverpb.Request of etcd 3.4.
telemetry::Operation operationOfRequest(std::string_view request);
telemetry::Operation operationOfEntry(raft::EntryType type, std::string_view data);

}  // namespace raftarium::wire
