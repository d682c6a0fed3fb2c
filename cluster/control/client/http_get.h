// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function fetches the plain HTTP endpoints of a client port: /metrics, /health and /version.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/credentials.h"

#include <string>

namespace raftarium::client {

// Returns the response body if the status is 200. `endpoint` is as in ClientOptions, but cannot be a Unix socket.
base::Result<std::string> httpGet(const std::string& endpoint, const Credentials& credentials, const std::string& path);

}  // namespace raftarium::client
