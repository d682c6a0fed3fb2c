// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Numbers in texts that come from outside.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace raftarium::base {

// The number that the text is, in decimal. Nothing if the text is anything else, or more than that, or if the
// type cannot hold it.
template <typename T>
std::optional<T> parseNumber(std::string_view text) {
    T number = 0;
    const char* const last = text.data() + text.size();
    const auto [end, error] = std::from_chars(text.data(), last, number);
    return error == std::errc() && end == last ? std::optional(number) : std::nullopt;
}

}  // namespace raftarium::base
