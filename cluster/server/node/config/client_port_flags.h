// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The flags of the client port: TLS, HTTP, keep-alive and limits.
#pragma once

#include "cluster/server/node/config/flag.h"

#include <map>
#include <string>
#include <vector>

namespace raftarium::node {

std::vector<Flag> clientPortFlags();

// Whether URLs, certificates and the other flags of the client port fit together. `given` has the values of the flags
// that were given. The files are not read: rpc::checkListeners() does that. What etcd only warns of is a warning here.
// Times of keep-alive that are 0 become gRPC's defaults, as in etcd.
base::Status checkClientPort(Config& config, const std::map<std::string, std::string>& given,
                             std::vector<std::string>& warnings);

}  // namespace raftarium::node
