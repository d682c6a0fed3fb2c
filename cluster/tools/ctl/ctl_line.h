// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions split a line of interactive input (`txn`, `watch -i`) into words.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::tools {

struct LineWord {
    std::string text;
    bool quoted = false;
};

// Removes and returns the next word: double-quoted with Go's escapes, single-quoted literally, or unquoted up to one of
// `ends`. Returns nullopt for a missing quote or an invalid escape.
std::optional<LineWord> takeWord(std::string_view& line, std::string_view ends);
// Splits the whole line at whitespace.
std::optional<std::vector<LineWord>> wordsOf(std::string_view line);

}  // namespace raftarium::tools
