// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/auth_requests.h"

#include "cluster/base/api_error.h"
#include "cluster/client/etcd_client.h"

namespace raftarium::control {
namespace {

base::Status statusOf(const base::Result<client::Header>& changed) {
    if (changed || isApiError(changed.error(), base::ApiError::userAlreadyExists) ||
        isApiError(changed.error(), base::ApiError::roleAlreadyExists))
        return {};
    return changed.error();
}

base::Status allow(client::UsersClient& client, const ClientRequest& request) {
    client::KeyPermission permission;
    permission.access = request.access;
    permission.key = request.key;
    if (request.prefix) permission.rangeEnd = client::prefixEnd(permission.key);
    if (auto added = statusOf(client.addRole(request.name)); !added) return added;
    return statusOf(client.grantPermission(request.name, permission));
}

base::Status addUser(client::UsersClient& client, const ClientRequest& request) {
    if (auto added = statusOf(client.addUser(request.name, request.value, false)); !added || request.role.empty())
        return added;
    return statusOf(client.grantRole(request.name, request.role));
}

}  // namespace

base::Status sendAuthRequest(const ClientRequest& request, const client::ClientOptions& options) {
    const auto client = client::UsersClient::create(options);
    if (request.verb == ClientRequest::Verb::role) return allow(*client, request);
    if (request.verb == ClientRequest::Verb::user) return addUser(*client, request);
    return statusOf(request.enable ? client::enableWithRoot(*client) : client->disable());
}

}  // namespace raftarium::control
