// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/scalar_quoting.h"

#include "cluster/common/base/coding.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace raftarium::inspect::values {
namespace {

struct EscapedCharacter {
    std::uint32_t code = 0;
    std::size_t size = 0;  // in bytes; 0 if the character needs no escape
};

// Finds control characters, line separators, byte order marks, and characters that change the direction of writing.
EscapedCharacter escapedCharacterAt(std::string_view text, std::size_t at) {
    const auto byte = [&](std::size_t i) -> std::uint32_t {
        return at + i < text.size() ? static_cast<unsigned char>(text[at + i]) : 0U;
    };
    if (byte(0) < 0x20 || byte(0) == 0x7f) return {byte(0), 1};
    if (byte(0) == 0xc2 && byte(1) < 0xa0) return {byte(1), 2};
    if ((byte(0) & 0xf0) != 0xe0) return {};
    const std::uint32_t code = (byte(0) & 0x0f) << 12 | (byte(1) & 0x3f) << 6 | (byte(2) & 0x3f);
    const bool escaped =
        (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069) || code == 0xfeff || code >= 0xfffe;
    return {code, escaped ? 3U : 0U};
}

bool needsEscapes(std::string_view text, std::string_view allowed) {
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (escapedCharacterAt(text, i).size > 0 && allowed.find(text[i]) == std::string_view::npos) return true;
    }
    return false;
}

bool isYamlKeyword(std::string_view text) {
    constexpr std::array<std::string_view, 15> kKeywords{"null", "true", "false", "yes",   "no",   "on", "off", "y",
                                                         "n",    ".inf", "+.inf", "-.inf", ".nan", "<<", "="};
    const auto sameLetter = [](char a, char lower) { return std::tolower(static_cast<unsigned char>(a)) == lower; };
    return std::any_of(kKeywords.begin(), kKeywords.end(), [&](std::string_view keyword) {
        return std::equal(text.begin(), text.end(), keyword.begin(), keyword.end(), sameLetter);
    });
}

// Returns true for anything that a parser may read as a number or a date, but not for "100m", "10.0.0.1" or a UID.
bool mayBeNumberOrDate(std::string_view original) {
    // kubectl drops all underscores first, so "0_x1" is a number too.
    std::string digits(original);
    std::erase(digits, '_');
    std::string_view text = digits;
    const auto consistsOf = [](std::string_view part, std::string_view characters) {
        return part.find_first_not_of(characters) == std::string_view::npos;
    };
    if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
    if (!consistsOf(text.substr(0, 1), "0123456789.")) return false;
    if (text.size() > 2 && text[0] == '0' && consistsOf(text.substr(1, 1), "xXoObB"))
        return consistsOf(text.substr(2), "0123456789abcdefABCDEF+-");
    return std::count(text.begin(), text.end(), '.') <= 1 && consistsOf(text, "0123456789.:+-eEtTZ ");
}

bool isPlainYaml(std::string_view text) {
    constexpr auto kNone = std::string_view::npos;
    if (text.empty() || std::string_view(" ?:,[]{}#&*!|>'\"%@`~").find(text.front()) != kNone) return false;
    if (text.starts_with("- ") || text.starts_with("---") || text.starts_with("...")) return false;
    if (text.back() == ' ' || text.back() == ':' || text.find(": ") != kNone || text.find(" #") != kNone) return false;
    return !isYamlKeyword(text) && !mayBeNumberOrDate(text) && !needsEscapes(text, "");
}

}  // namespace

std::string doubleQuoted(std::string_view text) {
    constexpr std::string_view kSpecial = "\"\\\n\t\r", kLetters = "\"\\ntr";
    std::string out = "\"";
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (const std::size_t special = kSpecial.find(text[i]); special != std::string_view::npos) {
            out += {'\\', kLetters[special]};
        } else if (const EscapedCharacter character = escapedCharacterAt(text, i); character.size > 0) {
            out += "\\u" + base::hexDigits(character.code, 4);
            i += character.size - 1;
        } else {
            out += text[i];
        }
    }
    return out + '"';
}

std::string yamlString(std::string_view text) { return isPlainYaml(text) ? std::string(text) : doubleQuoted(text); }

std::string yamlLiteral(std::string_view literal) {
    std::string out(literal);
    const std::size_t exponent = out.find_first_of("eE");
    if (exponent == std::string::npos || exponent + 1 == out.size()) return out;  // "true" and "false" end in e
    if (out[exponent + 1] != '+' && out[exponent + 1] != '-') out.insert(exponent + 1, "+");
    if (out.find('.') == std::string::npos) out.insert(exponent, ".0");
    return out;
}

bool fitsYamlBlock(std::string_view text) {
    constexpr auto kNone = std::string_view::npos;
    if (text.find('\n') == kNone || text.find_first_of(" \t\n") == 0) return false;
    // Quotes make trailing white space visible.
    if (text.ends_with("\n\n") || text.ends_with(' ') || text.find(" \n") != kNone) return false;
    return !needsEscapes(text, "\n\t");
}

}  // namespace raftarium::inspect::values
