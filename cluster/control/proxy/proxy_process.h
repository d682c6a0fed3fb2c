// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// runProxy() is the body of a process that runs one proxy.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/proxy/proxy_options.h"

namespace raftarium::proxy {

// Returns when the member's process exits, or on SIGINT or SIGTERM. Call it before any other thread exists.
base::Status runProxy(const ProxyOptions& options, bool exitWithParent);

}  // namespace raftarium::proxy
