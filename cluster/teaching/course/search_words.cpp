// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/search_words.h"

#include "cluster/common/base/text_encoding.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>

namespace raftarium::course {
namespace {

constexpr std::string_view kFillerWords[] = {"a",  "an", "and", "are", "do", "does", "how",  "in",
                                             "is", "of", "s",   "the", "to", "what", "work", "works"};

// Converts full-width forms to ASCII, and other wide punctuation to spaces.
std::string narrowed(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        std::size_t length = 3;
        if (text.starts_with("。")) {
            out += '.';  // a Chinese input method types "2。3"
        } else if (text.starts_with("\xEF\xBC") || text.starts_with("\xEF\xBD")) {
            // U+FF01 to U+FF5E mirror ASCII from '!' to '~'.
            const int ascii = (text[1] == '\xBC' ? 0x20 : 0x60) + (text[2] & 0x3F);
            out += ascii < 0x7F ? static_cast<char>(ascii) : ' ';
        } else if (text.starts_with("\xE3\x80") || text.starts_with("\xE2\x80")) {
            out += ' ';  // CJK punctuation, quotation marks and dashes
        } else if (text.starts_with("\xC2")) {
            out += ' ';  // Latin-1 punctuation, including the no-break space
            length = 2;
        } else {
            out += text.front();
            length = 1;
        }
        text.remove_prefix(length);
    }
    return out;
}

// Leaves only letters, digits and Chinese characters, with a space wherever the script changes.
std::string separated(const std::string& text) {
    const auto byteAt = [&text](std::size_t i) { return static_cast<unsigned char>(i < text.size() ? text[i] : ' '); };
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const unsigned char here = byteAt(i), before = i > 0 ? byteAt(i - 1) : ' ';
        const bool inNumber = here == '.' && absl::ascii_isdigit(before) && !absl::ascii_isalpha(byteAt(i + 1));
        if ((here >= 0x80) != (before >= 0x80)) out += ' ';
        out += here >= 0x80 || absl::ascii_isalnum(here) || inNumber ? absl::ascii_tolower(here) : ' ';
    }
    return out;
}

void removePluralEnding(std::string& word) {
    if (word.size() < 4 || !word.ends_with('s') || word.ends_with("ss")) return;
    word.resize(word.size() - (word.ends_with("shes") || word.ends_with("ches") ? 2 : 1));
}

}  // namespace

std::vector<std::string> searchWords(std::string_view text) {
    if (!base::isValidUtf8(text)) return {};
    const std::string plain = absl::StrReplaceAll(
        separated(narrowed(text)),
        {{"为什么", " "}, {"什么是", " "}, {"是什么", " "}, {"怎么", " "}, {"怎样", " "}, {"如何", " "}, {"的", " "}});
    std::vector<std::string> words = absl::StrSplit(plain, ' ', absl::SkipEmpty());
    // A lone filler word may be the start of a longer one: "a" on the way to "alarm".
    if (words.size() > 1)
        std::erase_if(words, [](const std::string& word) { return std::ranges::count(kFillerWords, word) > 0; });
    for (std::string& word : words) removePluralEnding(word);
    return words;
}

}  // namespace raftarium::course
