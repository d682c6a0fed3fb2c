// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function sends the client requests that create roles and users or enable authentication.
#pragma once

#include "cluster/client/etcd_types.h"
#include "cluster/control/requests/client_request.h"

namespace raftarium::control {

// An existing role or user is not an error, so a request can be repeated if its response was lost.
base::Status sendAuthRequest(const ClientRequest& request, const client::ClientOptions& options);

}  // namespace raftarium::control
