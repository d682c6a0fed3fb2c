// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Converts lease IDs to and from text the way etcd does. Lease IDs are signed, and Go's %x writes -5 as "-5". Lock and
// election keys contain this text, so every client must spell it the same way.
#pragma once

#include "cluster/common/base/coding.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::base {

// Go's %x, or %016x with a `width` of 16. The sign counts toward the width.
inline std::string leaseIdText(std::int64_t id, std::size_t width = 0) {
    std::array<char, 17> buffer{};
    std::string text(buffer.data(), std::to_chars(buffer.data(), buffer.data() + buffer.size(), id, 16).ptr);
    text.insert(id < 0 ? 1U : 0U, width - std::min(width, text.size()), '0');
    return text;
}

inline std::optional<std::int64_t> parseLeaseId(std::string_view text) {
    std::int64_t id = 0;
    const auto end = std::from_chars(text.data(), text.data() + text.size(), id, 16);
    if (end.ec != std::errc() || end.ptr != text.data() + text.size()) return std::nullopt;
    return id;
}

// Also accepts a negative ID in two's complement, as JSON dumps show it.
inline std::optional<std::int64_t> parseAnyLeaseId(std::string_view text) {
    if (const auto bits = parseHexId(text)) return static_cast<std::int64_t>(*bits);
    return parseLeaseId(text);
}

}  // namespace raftarium::base
