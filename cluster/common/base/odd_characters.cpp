// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/odd_characters.h"

namespace raftarium::base {
namespace {

constexpr TextTemplate kInvisible = RAFTARIUM_TEXT("Text", "an invisible character ({1})");
constexpr TextTemplate kQuote = RAFTARIUM_TEXT("Text", "a curly quotation mark ({0})");
constexpr TextTemplate kDash = RAFTARIUM_TEXT("Text", "a long dash ({0})");
constexpr TextTemplate kWide = RAFTARIUM_TEXT("Text", "a full-width character ({0})");

// The second value is the code point of what cannot be seen.
constexpr struct {
    std::string_view bytes;
    TextTemplate name;
    std::string_view code;
} kOdd[] = {
    {"\t", RAFTARIUM_TEXT("Text", "a tab"), ""},
    {"\u00A0", RAFTARIUM_TEXT("Text", "a no-break space ({1})"), "U+00A0"},
    {"\u202F", RAFTARIUM_TEXT("Text", "a no-break space ({1})"), "U+202F"},
    {"\u3000", RAFTARIUM_TEXT("Text", "a full-width space ({1})"), "U+3000"},
    {"\u200B", kInvisible, "U+200B"},
    {"\u200C", kInvisible, "U+200C"},
    {"\u200D", kInvisible, "U+200D"},
    {"\u200E", kInvisible, "U+200E"},
    {"\u200F", kInvisible, "U+200F"},
    {"\u2060", kInvisible, "U+2060"},
    {"\uFEFF", kInvisible, "U+FEFF"},
    {"\uFF1A", RAFTARIUM_TEXT("Text", "a full-width colon ({0})"), ""},
    {"\uFF0C", RAFTARIUM_TEXT("Text", "a full-width comma ({0})"), ""},
    {"\u3001", RAFTARIUM_TEXT("Text", "a full-width comma ({0})"), ""},
    {"\u201C", kQuote, ""},
    {"\u201D", kQuote, ""},
    {"\u201E", kQuote, ""},
    {"\u2018", kQuote, ""},
    {"\u2019", kQuote, ""},
    {"\u2013", kDash, ""},
    {"\u2014", kDash, ""},
};

// U+FF01 to U+FF5E are the printable characters of ASCII once more, as wide as Han characters.
bool isWide(std::string_view text) {
    if (text.size() < 3 || text[0] != '\xEF') return false;
    const auto last = static_cast<unsigned char>(text[2]);
    return (text[1] == '\xBC' && last >= 0x81 && last <= 0xBF) || (text[1] == '\xBD' && last >= 0x80 && last <= 0x9E);
}

}  // namespace

std::optional<OddCharacter> oddCharacterAt(std::string_view text) {
    for (const auto& one : kOdd)
        if (text.starts_with(one.bytes)) return OddCharacter{one.bytes, {one.name, {one.bytes, one.code}}};
    if (!isWide(text)) return std::nullopt;
    const std::string_view bytes = text.substr(0, 3);
    return OddCharacter{bytes, {kWide, {bytes}}};
}

}  // namespace raftarium::base
