// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Chinese input method and a slide's typography replace dashes, quotes and spaces with look-alikes. These functions
// find such characters where they take the place of syntax, and leave those inside a value alone.
#pragma once

#include "cluster/common/base/text.h"

#include <optional>
#include <string>
#include <string_view>

namespace raftarium::base {

struct SyntaxCorrection {
    std::string line;
    Text character;  // the name of the first one that was replaced
};

// These return nothing if the text needs no correction. A command may begin with its program's name.
std::optional<SyntaxCorrection> correctCommand(std::string_view line);
std::optional<SyntaxCorrection> correctFilter(std::string_view filter);  // such as key:"a b" -type:put

}  // namespace raftarium::base
