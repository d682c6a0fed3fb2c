// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcdserverpb.Lease. Grant and revoke go through the log; the leader answers renewal and time to live; the list of
// leases is this member's.
#pragma once

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/api/leader_calls.h"

#include <set>

namespace raftarium::rpc {

class KeepAliveStream;

class LeaseService {
public:
    LeaseService(const ApiContext& context, LeaderCalls& leaderCalls)
        : m_context(context), m_leaderCalls(leaderCalls) {}
    void registerMethods(MethodTable& table);
    void finishAll();  // ends the keep-alive streams; edge thread

private:
    friend class KeepAliveStream;
    void grant(UnaryCall& call);
    void timeToLive(UnaryCall& call);
    void list(UnaryCall& call);
    // May the caller do this with the keys that hang on the lease?
    base::Status mayUse(const CallInfo& info, auth::Access access, std::int64_t lease) const;

    const ApiContext& m_context;
    LeaderCalls& m_leaderCalls;
    std::set<KeepAliveStream*> m_streams;
    bool m_stopping = false;
};

}  // namespace raftarium::rpc
