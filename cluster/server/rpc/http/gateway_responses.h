// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions format the JSON gateway's responses and errors like grpc-gateway 1.16, which etcd 3.5 uses.
#pragma once

#include "cluster/server/rpc/call/call_status.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <string>

namespace raftarium::rpc {

int httpStatusOf(StatusCode code);
// Returns gRPC's error for a request above `bytesMax`. A limit of 0 allows any size.
CallStatus checkMessageSize(std::size_t bytes, std::size_t bytesMax);

// {"error":TEXT,"code":N,"message":TEXT}
HttpResponse gatewayError(const CallStatus& status);
// Returns the last line of a stream that fails after it has started:
// {"error":{"grpc_code":N,"http_code":N,"message":TEXT,"http_status":TEXT}}
std::string gatewayStreamError(const CallStatus& status);
// Returns the status and headers of a successful response.
HttpResponse gatewayResponse();

}  // namespace raftarium::rpc
