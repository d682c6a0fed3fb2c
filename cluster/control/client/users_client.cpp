// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/users_client.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_calls_internal.h"
#include "cluster/control/client/etcd_connection.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <utility>

namespace raftarium::client {

namespace pb = etcdserverpb;

namespace {

class GrpcUsersClient final : public UsersClient {
public:
    explicit GrpcUsersClient(const ClientOptions& options)
        : m_options(options),
          m_endpoints(Servers{options.endpoints, options.credentials}, Probe::yes, options.dialTimeoutMs) {}

    base::Result<Header> enable() override { return change(&pb::Auth::Stub::AuthEnable, pb::AuthEnableRequest()); }
    base::Result<Header> disable() override { return change(&pb::Auth::Stub::AuthDisable, pb::AuthDisableRequest()); }
    base::Result<AuthStatus> status() override {
        const auto answer = call(Retry::reads, &pb::Auth::Stub::AuthStatus, pb::AuthStatusRequest());
        if (!answer.ok()) return answer.error();
        return AuthStatus{headerOf(answer->header()), answer->enabled(), answer->authrevision()};
    }

    base::Result<NameList> users() override {
        const auto answer = call(Retry::reads, &pb::Auth::Stub::UserList, pb::AuthUserListRequest());
        if (!answer.ok()) return answer.error();
        return NameList{headerOf(answer->header()), {answer->users().begin(), answer->users().end()}};
    }
    base::Result<NameList> rolesOf(const std::string& user) override {
        pb::AuthUserGetRequest request;
        request.set_name(user);
        return rolesFrom(call(Retry::reads, &pb::Auth::Stub::UserGet, request));
    }
    base::Result<Header> addUser(const std::string& user, const std::string& password, bool noPassword) override {
        pb::AuthUserAddRequest request;
        request.set_name(user);
        request.set_password(password);
        request.mutable_options()->set_no_password(noPassword);
        return change(&pb::Auth::Stub::UserAdd, request);
    }
    base::Result<Header> deleteUser(const std::string& user) override {
        pb::AuthUserDeleteRequest request;
        request.set_name(user);
        return change(&pb::Auth::Stub::UserDelete, request);
    }
    base::Result<Header> changePassword(const std::string& user, const std::string& password) override {
        pb::AuthUserChangePasswordRequest request;
        request.set_name(user);
        request.set_password(password);
        return change(&pb::Auth::Stub::UserChangePassword, request);
    }
    base::Result<Header> grantRole(const std::string& user, const std::string& role) override {
        pb::AuthUserGrantRoleRequest request;
        request.set_user(user);
        request.set_role(role);
        return change(&pb::Auth::Stub::UserGrantRole, request);
    }
    base::Result<Header> revokeRole(const std::string& user, const std::string& role) override {
        pb::AuthUserRevokeRoleRequest request;
        request.set_name(user);
        request.set_role(role);
        return change(&pb::Auth::Stub::UserRevokeRole, request);
    }

    base::Result<NameList> roles() override {
        return rolesFrom(call(Retry::reads, &pb::Auth::Stub::RoleList, pb::AuthRoleListRequest()));
    }
    base::Result<RoleInfo> role(const std::string& role) override {
        pb::AuthRoleGetRequest request;
        request.set_role(role);
        const auto answer = call(Retry::reads, &pb::Auth::Stub::RoleGet, request);
        if (!answer.ok()) return answer.error();
        RoleInfo out{headerOf(answer->header()), {}};
        for (const authpb::Permission& one : answer->perm())
            out.permissions.push_back({static_cast<KeyPermission::Access>(one.permtype()), one.key(), one.range_end()});
        return out;
    }
    base::Result<Header> addRole(const std::string& role) override {
        pb::AuthRoleAddRequest request;
        request.set_name(role);
        return change(&pb::Auth::Stub::RoleAdd, request);
    }
    base::Result<Header> deleteRole(const std::string& role) override {
        pb::AuthRoleDeleteRequest request;
        request.set_role(role);
        return change(&pb::Auth::Stub::RoleDelete, request);
    }
    base::Result<Header> grantPermission(const std::string& role, const KeyPermission& permission) override {
        pb::AuthRoleGrantPermissionRequest request;
        request.set_name(role);
        authpb::Permission& wanted = *request.mutable_perm();
        wanted.set_permtype(static_cast<authpb::Permission::Type>(permission.access));
        wanted.set_key(permission.key);
        wanted.set_range_end(permission.rangeEnd);
        return change(&pb::Auth::Stub::RoleGrantPermission, request);
    }
    base::Result<Header> revokePermission(const std::string& role, const std::string& key,
                                          const std::string& rangeEnd) override {
        pb::AuthRoleRevokePermissionRequest request;
        request.set_role(role);
        request.set_key(key);
        request.set_range_end(rangeEnd);
        return change(&pb::Auth::Stub::RoleRevokePermission, request);
    }

private:
    template <typename Request, typename Response>
    base::Result<Response> call(Retry retry,
                                grpc::Status (pb::Auth::Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                                const Request& request) {
        return callEtcd<pb::Auth>(m_endpoints, m_options, retry, method, request);
    }

    template <typename Request, typename Response>
    base::Result<Header> change(grpc::Status (pb::Auth::Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                                const Request& request) {
        const auto answer = call(Retry::writes, method, request);
        if (!answer.ok()) return answer.error();
        return headerOf(answer->header());
    }

    template <typename Response>
    static base::Result<NameList> rolesFrom(const base::Result<Response>& answer) {
        if (!answer.ok()) return answer.error();
        return NameList{headerOf(answer->header()), {answer->roles().begin(), answer->roles().end()}};
    }

    const ClientOptions m_options;
    Endpoints m_endpoints;
};

}  // namespace

std::unique_ptr<UsersClient> UsersClient::create(const ClientOptions& options) {
    return std::make_unique<GrpcUsersClient>(options);
}

bool wantsUser(const base::Error& error) { return base::isApiError(error, base::ApiError::userEmpty); }

base::Result<Header> enableWithRoot(UsersClient& client) {
    auto enabled = client.enable();
    if (enabled || !base::isApiError(enabled.error(), base::ApiError::rootRoleNotExist)) return enabled;
    if (auto added = client.addRole("root"); !added) return added;
    if (auto granted = client.grantRole("root", "root"); !granted) return granted;
    return client.enable();
}

}  // namespace raftarium::client
