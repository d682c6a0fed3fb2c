// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcdserverpb.Maintenance/Snapshot: the store as etcd's database file, then its SHA-256, in pieces.
#pragma once

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/call/work_thread.h"

#include <string_view>

namespace raftarium::rpc {

// What a store of this form is called by etcd 3.6, which has a version for it. Earlier ones have not.
inline constexpr std::string_view kStorageVersion = "3.5.0";

// The file is written on `work`. Both arguments must outlive the service.
void registerDatabaseSnapshot(MethodTable& table, const ApiContext& context, WorkThread& work);

}  // namespace raftarium::rpc
