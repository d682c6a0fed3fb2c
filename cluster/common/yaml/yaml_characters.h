// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function finds characters that look like YAML syntax but are not, such as a tab before a key, a full-width colon
// after it, or a no-break space. The parser usually reports them as a different error, often several lines later.
// Strings may contain any of them.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::yaml {

// Returns each finding with its 1-based line. Call it only for files that have an error, because valid files may
// contain such characters in unquoted strings.
std::vector<std::pair<int, std::string>> oddCharactersOf(std::string_view yaml);

}  // namespace raftarium::yaml
