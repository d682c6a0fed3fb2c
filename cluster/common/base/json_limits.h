// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file states the limits for JSON that comes from files, sockets and other members. The JSON library copies,
// compares and prints values recursively, so unlimited nesting would overflow the stack.
#pragma once

#include "cluster/common/base/result.h"

#include <cstddef>
#include <string_view>

namespace raftarium::base {

inline constexpr std::size_t kJsonBytesMax = 16 << 20;
inline constexpr int kJsonDepthMax = 200;
inline constexpr std::size_t kJsonValuesMax = 1'000'000;

// Key files are parsed as a stream and can hold a whole store, so only the depth limit above applies to them.
inline constexpr std::size_t kKeyFileBytesMax = std::size_t{2} << 30;
inline constexpr std::size_t kKeyFileKeysMax = 20'000'000;

// Returns an error that names the limit which `text` exceeds. It does not check the syntax.
Status checkJsonLimits(std::string_view text);

// Parses `text` as nlohmann::json or nlohmann::ordered_json without throwing. The result is_discarded() if the text is
// malformed or exceeds a limit.
template <typename Json>
Json parseLimitedJson(std::string_view text) {
    if (!checkJsonLimits(text)) return Json(Json::value_t::discarded);
    return Json::parse(text.begin(), text.end(), nullptr, false);
}

}  // namespace raftarium::base
