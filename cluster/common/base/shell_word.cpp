// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/shell_word.h"

#include "cluster/common/base/byte_text.h"

#include <algorithm>
#include <cstdint>

namespace raftarium::base {
namespace {

bool isShellSafe(char c) {
    static constexpr std::string_view kSigns = "_@%+=:,./-";
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           kSigns.find(c) != std::string_view::npos;
}

std::string octalEscape(char c) {
    const auto byte = static_cast<std::uint8_t>(c);
    return {'\\', static_cast<char>('0' + (byte >> 6)), static_cast<char>('0' + (byte >> 3 & 7)),
            static_cast<char>('0' + (byte & 7))};
}

// As printf's format: portable, where $'...' is not.
std::string printfWord(std::string_view bytes) {
    // The shell takes newlines off the end of what a command prints.
    const std::size_t end = bytes.find_last_not_of('\n');
    const std::string_view body = bytes.substr(0, end == std::string_view::npos ? 0 : end + 1);
    std::string format;
    for (const char c : body) {
        const bool first = format.empty();
        const auto byte = static_cast<std::uint8_t>(c);
        if (c == '%')
            format += "%%";
        else if (c == '\n')
            format += "\\n";
        else if (byte < ' ' || byte >= 0x7F || c == '\'' || c == '\\' || (c == '-' && first))
            format += octalEscape(c);
        else
            format += c;
    }
    std::string out;
    if (!body.empty()) out = "\"$(printf '" + format + "')\"";
    const std::string newlines(bytes.substr(body.size()));
    if (!newlines.empty()) out += shellQuoted(newlines);
    return out;
}

}  // namespace

bool isTypable(std::string_view bytes) {
    std::string doubled;  // byteText() doubles backslashes, which quotes need not
    for (const char c : bytes) doubled += c == '\\' ? std::string("\\\\") : std::string(1, c);
    return byteText("." + std::string(bytes) + ".") == "." + doubled + ".";
}

std::string shellQuoted(std::string_view bytes) {
    std::string out = "'";
    for (const char c : bytes) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return out + "'";
}

std::string shellWord(std::string_view bytes) {
    if (!bytes.empty() && std::all_of(bytes.begin(), bytes.end(), isShellSafe)) return std::string(bytes);
    return isTypable(bytes) ? shellQuoted(bytes) : printfWord(bytes);
}

}  // namespace raftarium::base
