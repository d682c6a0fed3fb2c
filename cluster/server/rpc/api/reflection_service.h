// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// grpc.reflection: tells clients such as grpcurl which services the table has, and the files that describe them. Under
// both of the protocol's names, v1 and v1alpha.
#pragma once

#include "cluster/server/rpc/call/method_table.h"

namespace raftarium::rpc {

// The table must outlive its calls. What is added to it later is listed, too.
void registerReflectionMethods(MethodTable& table);

}  // namespace raftarium::rpc
