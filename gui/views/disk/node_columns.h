// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NodeColumns maps log indexes to the columns that all nodes' tapes share. The newest entries have a column each. The
// earlier ones are grouped into ranges, which split wherever a node's log begins or ends, so that gaps can be seen.
#pragma once

#include "gui/views/disk/disk_moment.h"

namespace raftarium::gui::diskview {

struct NodeColumns {
    qreal left = 0, rangesWidth = 0, entryWidth = 0;
    qreal unit = 0;                           // the size of ordinary text
    std::vector<std::uint64_t> rangeStarts;   // ascending
    std::uint64_t firstIndex = 1, count = 0;  // of the entries that have their own columns

    std::uint64_t lastIndex() const { return firstIndex + count - 1; }
    // The right edge of the column or range that contains `index`. It is `left` for index 0.
    qreal rightOf(std::uint64_t index) const;
};

// `motions` has one element per node, and must not be empty.
NodeColumns nodeColumns(const std::vector<DiskMotion>& motions, const QRectF& area, qreal unit);

}  // namespace raftarium::gui::diskview
