// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Keys and values can hold any bytes, including sequences that a terminal would execute.
#pragma once

#include <string>
#include <string_view>

namespace raftarium::tools {

// Escapes each line that has invalid UTF-8 or a control character other than a tab, as base::byteText() does.
std::string escapeForTerminal(std::string_view output);

}  // namespace raftarium::tools
