// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions name a key, a prefix such as "notes/*", or a range, for the stage and its captions.
#pragma once

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/operation_text.h"

#include <string>
#include <string_view>

namespace raftarium::observe {

inline std::string watchedKeysText(const std::string& key, const std::string& rangeEnd) {
    constexpr std::size_t kPreviewBytes = 24;
    std::string text = base::byteTextEnds(key, kPreviewBytes);
    if (rangeEnd.empty()) return text;
    const bool openEnded = rangeEnd == std::string_view("\0", 1);
    if (openEnded && key <= rangeEnd) return "*";
    std::string prefixEnd = key;
    if (!prefixEnd.empty()) prefixEnd.back() = static_cast<char>(prefixEnd.back() + 1);
    if (prefixEnd == rangeEnd) return text + "*";
    return "[" + text + ", " + (openEnded ? "∞" : base::byteTextEnds(rangeEnd, kPreviewBytes)) + ")";
}

inline std::string keysText(const telemetry::BasicOperation& operation) {
    return operation.rangeEnd.empty() ? keyRangeText(operation) : watchedKeysText(operation.key, operation.rangeEnd);
}

}  // namespace raftarium::observe
