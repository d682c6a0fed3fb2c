// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Value is the result of an expression: an integer or a string. A node is represented by its name.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <variant>

namespace raftarium::lesson {

using Value = std::variant<std::int64_t, std::string>;
using Names = std::map<std::string, Value, std::less<>>;  // the values that a lesson has remembered

inline std::string textOf(const Value& value) {
    const auto* number = std::get_if<std::int64_t>(&value);
    return number == nullptr ? std::get<std::string>(value) : std::to_string(*number);
}

// Every value except 0 and '' is true.
inline bool isTrue(const Value& value) {
    const auto* number = std::get_if<std::int64_t>(&value);
    return number == nullptr ? !std::get<std::string>(value).empty() : *number != 0;
}

}  // namespace raftarium::lesson
