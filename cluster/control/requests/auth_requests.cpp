// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/auth_requests.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_client.h"

namespace raftarium::control {
namespace {

base::Status statusOf(const base::Result<client::Header>& changed) {
    if (changed || isApiError(changed.error(), base::ApiError::userAlreadyExists) ||
        isApiError(changed.error(), base::ApiError::roleAlreadyExists))
        return {};
    return changed.error();
}

}  // namespace

base::Status sendAuthRequest(const requests::AddRole& role, const client::ClientOptions& options) {
    const auto users = client::UsersClient::create(options);
    client::KeyPermission permission;
    permission.access = role.access;
    permission.key = role.keys.key;
    if (role.keys.isPrefix) permission.rangeEnd = client::prefixEnd(permission.key);
    if (auto added = statusOf(users->addRole(role.name)); !added) return added;
    return statusOf(users->grantPermission(role.name, permission));
}

base::Status sendAuthRequest(const requests::AddUser& user, const client::ClientOptions& options) {
    const auto users = client::UsersClient::create(options);
    if (auto added = statusOf(users->addUser(user.name, user.password, false)); !added || user.role.empty())
        return added;
    return statusOf(users->grantRole(user.name, user.role));
}

base::Status sendAuthRequest(const requests::SetAuth& auth, const client::ClientOptions& options) {
    const auto users = client::UsersClient::create(options);
    return statusOf(auth.enable ? client::enableWithRoot(*users) : users->disable());
}

}  // namespace raftarium::control
