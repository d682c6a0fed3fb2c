// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions send the client requests of a lesson that need no state between commands. Watches are in watch_set.h.
#pragma once

#include "cluster/client/etcd_types.h"
#include "cluster/lesson/client_request.h"
#include "cluster/lesson/value.h"

#include <cstdint>
#include <string>

namespace raftarium::lesson {

struct Response {
    Value value;                // what "as NAME" saves
    std::int64_t revision = 0;  // of the store, or 0 if the response does not include it
};

// `directory` is where "save" writes its file.
base::Result<Response> sendRequest(const ClientRequest& request, const client::ClientOptions& options,
                                   const std::string& directory);

}  // namespace raftarium::lesson
