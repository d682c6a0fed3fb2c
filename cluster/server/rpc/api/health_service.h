// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// grpc.health.v1.Health for the whole server (empty service name), as etcd registers it: SERVING from the start. A
// learner refuses it like most other calls, as etcd 3.5 does.
#pragma once

#include "cluster/server/rpc/call/method_table.h"

namespace raftarium::rpc {

void registerHealthMethods(MethodTable& table);

}  // namespace raftarium::rpc
