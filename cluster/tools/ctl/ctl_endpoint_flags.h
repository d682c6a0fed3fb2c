// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Every command accepts the flags that name servers, but some commands work only on local clusters or files. This check
// keeps them from silently acting on a different cluster than the one that the user named.
#pragma once

#include "cluster/tools/ctl/ctl_command.h"

namespace raftarium::tools {

// Returns an error if the parsed command would change a local store although a flag names other servers. Other local
// commands only print a warning. Environment variables are ignored, because they are meant for etcd's commands.
base::Status checkEndpointFlags(Commands& commands);

}  // namespace raftarium::tools
