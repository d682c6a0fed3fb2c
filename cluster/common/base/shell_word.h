// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions quote bytes for commands that a user copies into a shell.
#pragma once

#include <string>
#include <string_view>

namespace raftarium::base {

// One word that /bin/sh reads back as exactly these bytes: bare, in single quotes, or as "$(printf '...')" where a
// terminal would take some of them for commands of its own. Not for bytes with a NUL, which no argument can hold.
std::string shellWord(std::string_view bytes);

// Puts the bytes in single quotes.
std::string shellQuoted(std::string_view bytes);
// Returns true if a terminal displays and accepts the bytes unchanged.
bool isTypable(std::string_view bytes);

}  // namespace raftarium::base
