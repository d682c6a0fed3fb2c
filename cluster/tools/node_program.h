// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function runs one cluster member as a program. It exits with 0 when stopped or removed from the cluster, 1 if it
// cannot run (with a message that says why), and 2 for invalid flags.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::tools {

struct NodeProgram {
    // An optional hook that may inspect and change the configuration before it is used.
    std::function<base::Status(node::Config&)> prepare;
};

// `arguments` excludes the program name.
int runNode(std::vector<std::string> arguments, const NodeProgram& program = {});

}  // namespace raftarium::tools
