// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The service manager that started this process, if it wants to be told (systemd, Type=notify; sd_notify(3)).
#pragma once

#include "cluster/common/base/result.h"

#include <string_view>

namespace raftarium::rpc {

// Sends `state`, such as "READY=1", to the socket that NOTIFY_SOCKET names: a path, or '@' and an abstract name.
// Without that variable nothing is sent. Errors name the socket. It does not block.
base::Status notifyServiceManager(std::string_view state);

}  // namespace raftarium::rpc
