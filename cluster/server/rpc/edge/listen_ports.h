// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The ports that a configuration asks for: --listen-client-urls, --listen-client-http-urls, --listen-metrics-urls.
#pragma once

#include "cluster/server/node/config/config.h"
#include "cluster/server/rpc/edge/edge_server.h"

#include <vector>

namespace raftarium::rpc {

struct ServedHttp {
    const HttpRoutes* routes = nullptr;
    const HttpPolicy* policy = nullptr;
};

// URLs of one address make one port: http and https on it are told apart by the first byte of a connection, and only
// what is listed is answered. Reads the files for TLS, if an https URL is among them; errors name flag, URL or file.
base::Result<std::vector<EdgePort>> listenPorts(const node::Config& config, const ServedHttp& clients,
                                                const ServedHttp& metrics, const EdgeServer::Log& log);

}  // namespace raftarium::rpc
