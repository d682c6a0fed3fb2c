// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write sizes, counts and ranges, the same way in every view and panel.
#pragma once

#include <QString>

#include <cstdint>
#include <string>

namespace raftarium::gui {

QString sizeText(std::int64_t bytes, bool precise = false);  // "5 bytes", "1.2 KiB", "38 MiB"
// This is for sizes that are compared with a quota: "15.94 MiB".
inline QString preciseSizeText(std::uint64_t bytes) { return sizeText(static_cast<std::int64_t>(bytes), true); }
QString countText(std::uint64_t count);  // "1,878"

// Returns "12–410", or "12".
template <typename Number>
QString rangeText(Number first, Number last) {
    return QString::fromStdString(std::to_string(first) + (first == last ? "" : "–" + std::to_string(last)));
}

}  // namespace raftarium::gui
