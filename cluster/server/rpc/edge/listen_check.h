// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Whether listening on the URLs of a configuration works, before anything is written.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"

#include <string>

namespace raftarium::rpc {

// Binds the address and releases it, because gRPC does not say why it cannot listen; for a unix socket it looks at the
// directory and whether another process answers there. An https or unixs URL needs `tls`. `reusePort`: other processes
// may listen there, too. Errors name the flag and the URL.
base::Status checkListenable(const std::string& flag, const std::string& url, const tls::Settings& tls = {},
                             bool reusePort = false);

// The same for all URLs on which clients are served, and the files for TLS, if one of them is https or unixs.
base::Status checkClientListeners(const node::Config& config);

}  // namespace raftarium::rpc
