// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions send the client requests that need no state between calls. Watches are in watch_set.h.
#pragma once

#include "cluster/control/client/etcd_types.h"
#include "cluster/control/requests/client_request.h"

#include <cstdint>
#include <string>
#include <variant>

namespace raftarium::control {

struct ClientResponse {
    std::variant<std::int64_t, std::string> value;  // what "as NAME" saves
    std::int64_t revision = 0;                      // of the store, or 0 if the response does not include it
    std::int64_t modRevision = 0;                   // of the key that a read found, or 0 if it found none
};

// `directory` is where "save" writes its file.
base::Result<ClientResponse> sendRequest(const ClientRequest& request, const client::ClientOptions& options,
                                         const std::string& directory);

}  // namespace raftarium::control
