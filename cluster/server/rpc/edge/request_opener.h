// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What answers a request on HTTP/2: a gRPC call by its content type, else an exchange of HTTP. Edge thread only.
#pragma once

#include "cluster/server/rpc/edge/http2_session.h"

namespace raftarium::rpc {

class RequestOpener final : public StreamOpener {
public:
    Http2Stream* open(Http2Session& session, std::int32_t id, const RequestHeaders& headers) override;
};

}  // namespace raftarium::rpc
