// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/payload.h"

#include <google/protobuf/message_lite.h>

namespace raftarium::rpc {

Payload encode(const google::protobuf::MessageLite& message) { return {message.SerializeAsString()}; }

}  // namespace raftarium::rpc
