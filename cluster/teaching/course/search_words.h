// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file splits English and Chinese text into the normalized words that the course search compares.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::course {

// Folds case and full-width characters, and drops punctuation, English plural endings and filler words ("what is",
// 什么是). A run of Chinese characters is one word, and so is a version such as "3.5". Invalid UTF-8 has no
// words.
std::vector<std::string> searchWords(std::string_view text);

inline bool isChineseWord(std::string_view word) {
    return !word.empty() && static_cast<unsigned char>(word[0]) >= 0x80;
}

}  // namespace raftarium::course
