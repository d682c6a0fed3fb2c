// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find out which member of which cluster a server is. They send neither a password nor a token, so
// they are safe with a server that is not trusted yet. Internal to this layer.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/client/session_internal.h"

#include <grpcpp/channel.h>
#include <grpcpp/client_context.h>
#include <grpcpp/support/status.h>

#include <functional>
#include <memory>
#include <optional>

namespace raftarium::client {

struct Identity {
    Header header;
    std::optional<StatusResult> status;  // unset if the server does not allow the Status request
};

// A CallRunner performs a call with a context that it has prepared, for example with a deadline.
using PreparedCall = std::function<grpc::Status(grpc::ClientContext&)>;
using CallRunner = std::function<grpc::Status(const PreparedCall&)>;

// Tries Status first. Newer versions of etcd reject an anonymous Status request if authentication is enabled, so this
// then falls back to identifyByWatch().
grpc::Status identify(const std::shared_ptr<grpc::Channel>& channel, Session& anonymous, const CallRunner& run,
                      Identity& out);

// Requests a watch and cancels it. The response names the member and its cluster even if the watch is rejected.
grpc::Status identifyByWatch(const std::shared_ptr<grpc::Channel>& channel, const CallRunner& run, Identity& out);

// Makes a Status request with the given context.
grpc::Status requestStatus(const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext& context, Identity& out);

}  // namespace raftarium::client
