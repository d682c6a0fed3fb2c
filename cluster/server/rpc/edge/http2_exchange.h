// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A request on HTTP/2 that is not gRPC: /health, /metrics, and all that HTTP/1.1 answers. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/http2_session.h"

namespace raftarium::rpc {

// The object for a new request, whose body is read before its handler starts.
Http2Stream* openHttp2Exchange(Http2Session& session, const RequestHeaders& headers);

}  // namespace raftarium::rpc
