// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_layout.h"

#include <algorithm>

namespace raftarium::gui::watchview {

qreal Layout::xOf(std::int64_t revision) const {
    if (columns.empty() || revision > columns.back().last) return nextLeft;
    for (const Column& column : columns) {
        if (revision > column.last) continue;
        if (revision < column.first) break;
        return mix(column.left, column.right,
                   static_cast<qreal>(revision - column.first) / static_cast<qreal>(column.last - column.first + 1));
    }
    return streamLeft + (boundaryX > streamLeft ? 0.6 : 0.2) * size;
}

qreal Layout::headX() const {
    if (columns.empty()) return nextLeft;
    return columns.back().revision ? columns.back().center() : nextLeft - 0.9 * size;
}

}  // namespace raftarium::gui::watchview
