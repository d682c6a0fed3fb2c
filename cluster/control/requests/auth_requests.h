// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions send the client requests that create roles and users or enable authentication.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/requests/client_request.h"

namespace raftarium::control {

// An existing role or user is not an error, so a request can be repeated if its response was lost.
base::Status sendAuthRequest(const requests::AddRole& role, const client::ClientOptions& options);
base::Status sendAuthRequest(const requests::AddUser& user, const client::ClientOptions& options);
base::Status sendAuthRequest(const requests::SetAuth& auth, const client::ClientOptions& options);

}  // namespace raftarium::control
