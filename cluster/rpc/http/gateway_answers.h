// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the JSON gateway says how a call ended: as grpc-gateway 1.16 does, which etcd 3.5 is built with.
#pragma once

#include "cluster/rpc/call/call_status.h"
#include "cluster/rpc/edge/http_exchange.h"

#include <string>

namespace raftarium::rpc {

int httpStatusOf(StatusCode code);
// Returns gRPC's error for a request above `bytesMax`. A limit of 0 allows any size.
CallStatus checkMessageSize(std::size_t bytes, std::size_t bytesMax);

// {"error":TEXT,"code":N,"message":TEXT}
HttpResponse gatewayError(const CallStatus& status);
// The last line of a stream that had begun: {"error":{"grpc_code":N,"http_code":N,"message":TEXT,"http_status":TEXT}}
std::string gatewayStreamError(const CallStatus& status);
// What an answer of the API begins with.
HttpResponse gatewayAnswer();

}  // namespace raftarium::rpc
