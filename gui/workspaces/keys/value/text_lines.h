// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions split a value into lines in one of four formats. Values can have many megabytes, so every step is
// linear.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::gui {

enum class ValueForm : std::uint8_t { text, json, hex, escaped };

bool isPlainText(std::string_view bytes);  // valid UTF-8 without controls but newline, tab and carriage return
bool isJson(std::string_view bytes);       // one document, an object or a list, nested at most 200 deep

// Text is cut at newlines. JSON is indented anew; its keys keep their order, its numbers their digits. Hex has
// `perLine` bytes a line. Escaped is byteText().
std::vector<std::string> valueLines(std::string_view bytes, ValueForm form, std::size_t perLine = 16);

// Where a text that begins like an object or a list of JSON stops being one. Line 0: it is one. Nullopt: another text.
struct JsonFault {
    std::size_t line = 0, column = 0;  // from 1; the column in characters
};
std::optional<JsonFault> jsonFault(std::string_view text);

// What changed between two JSON documents, by its place in them (json_paths.cpp).
struct PathChange {
    char sign = ' ';   // '+' added, '-' removed, ' ' changed
    std::string path;  // "/font/size", a JSON pointer; "/font (2)" where the name stands twice
    std::string before, after;
    friend bool operator==(const PathChange&, const PathChange&) = default;
};
std::vector<PathChange> comparePaths(std::string_view before, std::string_view after);

}  // namespace raftarium::gui
