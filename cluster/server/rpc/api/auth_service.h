// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcdserverpb.Auth. Changes go through the log, questions are linearizable reads. Passwords are hashed and compared on
// a thread of their own, and never reach the log.
#pragma once

#include "cluster/server/rpc/api/api_context.h"

#include <string>

namespace raftarium::rpc {

class AuthService {
public:
    explicit AuthService(const ApiContext& context) : m_context(context) {}
    void registerMethods(MethodTable& table);
    void stop() { m_work.stop(); }  // any thread but the edge's

private:
    void authenticate(UnaryCall& call);
    void comparePassword(UnaryCall& call);
    void giveSignedToken(UnaryCall& call, const std::string& user, std::uint64_t checkedRevision) const;
    void giveToken(UnaryCall& call, const std::string& user, std::uint64_t checkedRevision);
    void addUser(UnaryCall& call);
    void addRole(UnaryCall& call);
    void changePassword(UnaryCall& call);
    template <typename Request>
    void hashAndPropose(UnaryCall& call, wire::RequestField field, Request request);

    // `fill` runs within Node::read() and writes the answer, or says what is wrong.
    template <typename Request, typename Response>
    void answerFromStore(UnaryCall& call, base::Status (AuthService::*fill)(const UnaryCall&, Response&) const);
    // Reads the request, too.
    template <typename Request>
    base::Result<auth::Caller> callerOf(const UnaryCall& call, Request& request) const;
    base::Status fillStatus(const UnaryCall& call, etcdserverpb::AuthStatusResponse& response) const;
    base::Status fillUser(const UnaryCall& call, etcdserverpb::AuthUserGetResponse& response) const;
    base::Status fillUsers(const UnaryCall& call, etcdserverpb::AuthUserListResponse& response) const;
    base::Status fillRole(const UnaryCall& call, etcdserverpb::AuthRoleGetResponse& response) const;
    base::Status fillRoles(const UnaryCall& call, etcdserverpb::AuthRoleListResponse& response) const;

    const ApiContext& m_context;
    WorkThread m_work;
};

}  // namespace raftarium::rpc
