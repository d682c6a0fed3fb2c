// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Characters that look like others, or like nothing, and get into files by a keyboard, a word processor or a web page.
// Readers of files name them, since nobody finds them by looking.
#pragma once

#include "cluster/common/base/text.h"

#include <optional>
#include <string_view>

namespace raftarium::base {

struct OddCharacter {
    std::string_view bytes;  // in UTF-8
    Text name;               // "a full-width colon (：)"
};

// The one that the text begins with.
std::optional<OddCharacter> oddCharacterAt(std::string_view text);

}  // namespace raftarium::base
