// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Raft loop reports only the requests that become log entries. During a pause, these functions report the other
// requests of programs such as etcdctl, so that the stage can say what they wait for and how they end.
#pragma once

#include "cluster/server/node/node.h"
#include "cluster/server/rpc/call/call.h"

#include <functional>

namespace raftarium::rpc {

using CallEnded = std::function<void(const CallStatus&)>;

// These do nothing unless the cluster is paused and observed, but a defragmentation, a backup and a rejected
// transfer are rare enough to be reported without a pause. They run on the edge thread.
void reportIfPaused(node::Node& node, UnaryCall& call);
void reportReadIfPaused(node::Node& node, UnaryCall& call);  // a linearizable range or read-only transaction
// `name` is one of telemetry/command_names.h. The result may be empty.
CallEnded reportStreamIfPaused(node::Node& node, const CallInfo& info, std::string_view name, std::int64_t lease = 0);

// Reports a request at once, and its end when the result is called.
CallEnded reportCall(node::Node& node, telemetry::Operation operation);

}  // namespace raftarium::rpc
