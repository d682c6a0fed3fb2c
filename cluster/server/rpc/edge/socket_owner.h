// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions ask the kernel which user is at the other end of a TCP connection on this computer.
#pragma once

#include "cluster/common/base/result.h"

#include <sys/types.h>

namespace raftarium::rpc {

// Fails if the other end is not an open socket on this computer. The kernel lists a closed socket as root's.
base::Result<uid_t> userAtOtherEnd(int connection);

// Fails if this kernel, or a sandbox around this process, cannot name the user of a listening socket.
base::Status checkUserLookup(int listener);

}  // namespace raftarium::rpc
