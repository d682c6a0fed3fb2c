// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Chinese pattern has spaces around a placeholder, for names and numbers. closeUp() removes them if Chinese words
// fill it.
#pragma once

#include <string>

namespace raftarium::base {

inline bool isHanAt(const std::string& utf8, std::size_t at) {
    const auto first = static_cast<unsigned char>(at < utf8.size() ? utf8[at] : '\0');
    return first >= 0xE4 && first <= 0xE9;
}

inline void closeUp(std::string& pattern, std::size_t place, const std::string& words) {
    constexpr std::size_t kHanBytes = 3;
    const std::string mark = "{" + std::to_string(place) + "}";
    const std::size_t at = pattern.find(mark), end = at + mark.size();
    if (at == std::string::npos || words.size() < kHanBytes) return;
    if (isHanAt(words, words.size() - kHanBytes) && pattern[end] == ' ' && isHanAt(pattern, end + 1))
        pattern.erase(end, 1);
    if (isHanAt(words, 0) && at > kHanBytes && pattern[at - 1] == ' ' && isHanAt(pattern, at - 1 - kHanBytes))
        pattern.erase(at - 1, 1);
}

}  // namespace raftarium::base
