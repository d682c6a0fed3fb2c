// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/value/text_lines.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/json_limits.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <format>

namespace raftarium::gui {

namespace {

// The deepest nesting, strings left out.
int jsonDepth(std::string_view json) {
    int depth = 0, deepest = 0;
    bool text = false;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (text) {
            if (c == '\\') ++i;
            if (c == '"') text = false;
        } else if (c == '"') {
            text = true;
        } else if (c == '{' || c == '[') {
            deepest = std::max(deepest, ++depth);
        } else if (c == '}' || c == ']') {
            --depth;
        }
    }
    return deepest;
}

// Breaks a valid document into lines. Only blanks between its parts change.
std::vector<std::string> indentedJson(std::string_view json) {
    std::vector<std::string> lines(1);
    std::size_t depth = 0;
    const auto nextLine = [&] { lines.emplace_back(2 * depth, ' '); };
    const auto skipBlanks = [&](std::size_t at) { return json.find_first_not_of(" \t\r\n", at); };
    for (std::size_t i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (c == '"') {
            std::size_t end = i + 1;
            while (json[end] != '"') end += json[end] == '\\' ? 2 : 1;
            lines.back() += json.substr(i, end + 1 - i);
            i = end;
        } else if (c == '{' || c == '[') {
            lines.back() += c;
            const std::size_t next = skipBlanks(i + 1);
            if (json[next] == '}' || json[next] == ']') {  // empty: it stays in one piece
                lines.back() += json[next];
                i = next;
                continue;
            }
            ++depth;
            nextLine();
        } else if (c == '}' || c == ']') {
            --depth;
            nextLine();
            lines.back() += c;
        } else if (c == ',') {
            lines.back() += c;
            nextLine();
        } else if (c == ':') {
            lines.back() += ": ";
        } else if (c != ' ' && c != '\t' && c != '\r' && c != '\n') {
            lines.back() += c;
        }
    }
    return lines;
}

std::vector<std::string> hexValueLines(std::string_view bytes, std::size_t perLine) {
    static constexpr char kHex[] = "0123456789abcdef";
    std::vector<std::string> lines;
    lines.reserve(bytes.size() / perLine + 1);
    for (std::size_t at = 0; at < bytes.size(); at += perLine) {
        std::string line = std::format("{:06x}  ", at);
        const std::string_view part = bytes.substr(at, perLine);
        for (std::size_t i = 0; i < perLine; ++i) {
            const auto byte = static_cast<std::uint8_t>(i < part.size() ? part[i] : 0);
            line += i < part.size() ? kHex[byte >> 4] : ' ';
            line += i < part.size() ? kHex[byte & 15] : ' ';
            line += i % 8 == 7 ? "  " : " ";
        }
        for (const char c : part) line += c > ' ' && c < 0x7f ? c : '.';
        lines.push_back(std::move(line));
    }
    return lines;
}

std::vector<std::string> plainValueLines(std::string_view text) {
    std::vector<std::string> lines;
    std::size_t from = 0;
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n', from)) {
        lines.emplace_back(text.substr(from, end - from));
        from = end + 1;
    }
    lines.emplace_back(text.substr(from));
    return lines;
}

}  // namespace

bool isPlainText(std::string_view bytes) {
    const bool controls = std::any_of(bytes.begin(), bytes.end(), [](char c) {
        return (static_cast<std::uint8_t>(c) < 0x20 && c != '\n' && c != '\t' && c != '\r') || c == 0x7f;
    });
    if (controls) return false;
    // UTF-8: a lead byte says how many bytes follow it, and which range the first of them is in.
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const auto byte = [&](std::size_t at) -> int {
            return at < bytes.size() ? static_cast<std::uint8_t>(bytes[at]) : 0;
        };
        const int lead = byte(i);
        if (lead < 0x80) continue;
        if (lead < 0xC2 || lead > 0xF4) return false;
        const int least = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
        const int most = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
        if (byte(i + 1) < least || byte(i + 1) > most) return false;
        const std::size_t more = lead < 0xE0 ? 1 : lead < 0xF0 ? 2 : 3;
        for (std::size_t next = 2; next <= more; ++next)
            if ((byte(i + next) & 0xC0) != 0x80) return false;
        i += more;
    }
    return true;
}

bool isJson(std::string_view bytes) {
    const std::size_t first = bytes.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos || (bytes[first] != '{' && bytes[first] != '[')) return false;
    return jsonDepth(bytes) <= base::kJsonDepthMax && nlohmann::json::accept(bytes);
}

std::vector<std::string> valueLines(std::string_view bytes, ValueForm form, std::size_t perLine) {
    switch (form) {
        case ValueForm::json:
            return isJson(bytes) ? indentedJson(bytes) : plainValueLines(bytes);
        case ValueForm::hex:
            return hexValueLines(bytes, perLine);
        case ValueForm::escaped:
            return {base::byteText(bytes)};
        case ValueForm::text:
            break;
    }
    return plainValueLines(bytes);
}

}  // namespace raftarium::gui
