// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Building the whole command tree takes a third of a short command's time, so the programs build only what they need.
#pragma once

#include "cluster/tools/ctl/ctl_usage.h"

namespace raftarium::tools {

// Like addProgram(), but may omit other commands if `typed` names a command in full, after global flags only. Parsing
// `typed` gives the same result, help and errors as with the whole tree.
void addProgramFor(Commands& commands, const Typed& typed);

}  // namespace raftarium::tools
