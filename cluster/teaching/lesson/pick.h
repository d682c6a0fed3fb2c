// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a student picks on the picture, or types, is compared with the `value` of a question's choices as a string: a
// node's name, an entry's index, a message's link as in "n1 → n2", or a number.
#pragma once

#include "cluster/teaching/lesson/lesson.h"

#include <array>
#include <string>
#include <string_view>

namespace raftarium::lesson {

// These are in the order of Pick, after `none`.
inline constexpr std::array<std::string_view, 4> kPickNames{"node", "entry", "message", "number"};

inline std::string linkValue(const std::string& from, const std::string& to) { return from + " → " + to; }

// Returns the text of a choice that has only a value.
inline LocalizedText pickedText(Pick pick, const std::string& value) {
    return pick == Pick::entry ? LocalizedText("index " + value, "索引 " + value) : LocalizedText(value, value);
}

}  // namespace raftarium::lesson
