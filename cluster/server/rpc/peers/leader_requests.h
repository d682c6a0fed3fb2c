// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What only the leader answers (api/leader_calls.h), as requests of etcd's peer protocol: POST /leases (renewal),
// /leases/internal (time to live) and /members/promote/ID. A member of etcd may be at either end. Between two of this
// program two headers tell more: x-leader is the member that leads instead, x-status the gRPC code of an error.
#pragma once

#include "cluster/server/rpc/api/leader_calls.h"
#include "cluster/server/rpc/edge/http_client.h"
#include "cluster/server/rpc/edge/http_exchange.h"

#include <optional>
#include <string>

namespace raftarium::rpc {

struct LeaderRequest {
    std::string target;
    std::string body;
};
// Nothing for a method that members do not forward, or a request that does not parse.
std::optional<LeaderRequest> leaderRequest(const std::string& method, const std::string& request);
// The call's outcome. UNAVAILABLE if the other member does not lead, with the leader's id as text if it said it.
CallStatus leaderAnswer(const std::string& method, const std::string& request, const HttpAnswer& answer,
                        std::string& response);

// The other end: answers such requests. `calls` must outlive the routes.
void addLeaderRoutes(HttpRoutes& routes, const LeaderCalls& calls);

}  // namespace raftarium::rpc
