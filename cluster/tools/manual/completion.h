// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Scripts by which a shell completes the commands and options of a program.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/tools/manual/command_tree.h"

#include <string>
#include <string_view>

namespace raftarium::tools {

// For bash, zsh or fish. Where no command or option can stand, files are offered.
base::Result<std::string> completionScript(std::string_view shell, const Tree& program);

}  // namespace raftarium::tools
