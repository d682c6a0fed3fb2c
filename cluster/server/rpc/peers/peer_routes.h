// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the peer port answers, as etcd's: raft messages (/raft, /raft/stream/..., /raft/snapshot), what only the leader
// answers (leader_requests.h), and questions about this member: /raft/probing, /members, /members/hashkv, /version and
// /downgrade/enabled. All of it is for members of the same instance (peer_access.h).
#pragma once

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/api/leader_calls.h"
#include "cluster/server/rpc/edge/http_exchange.h"
#include "cluster/server/rpc/peers/peer_transport.h"

namespace raftarium::rpc {

class PeerRoutes {
public:
    // All must outlive it.
    PeerRoutes(const ApiContext& context, PeerTransport& transport, const LeaderCalls& leaderCalls)
        : m_context(context), m_transport(transport), m_leaderCalls(leaderCalls) {}
    // Before the edge serves them.
    void addTo(HttpRoutes& routes);
    // Ends the thread that hashes the store and writes received ones.
    void stop() { m_work.stop(); }

private:
    void message(const HttpExchangePtr& exchange);
    void hashKv(const HttpExchangePtr& exchange);
    void addQuestions(HttpRoutes& routes);

    const ApiContext& m_context;
    PeerTransport& m_transport;
    const LeaderCalls& m_leaderCalls;
    WorkThread m_work;
};

}  // namespace raftarium::rpc
