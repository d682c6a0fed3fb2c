// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_layout.h"

#include <algorithm>

namespace raftarium::gui::storeview {

qreal Layout::rowTop(std::size_t row) const {
    return chart.top() + kHeaderHeight * em + (spacious && layers.index ? rowGap : 0.5 * em) +
           static_cast<qreal>(row) * (cellHeight + rowGap);
}

const Column& Layout::columnOf(std::int64_t revision) const {
    return *std::find_if(columns.begin(), columns.end() - 1,
                         [revision](const Column& each) { return revision <= each.last; });
}

qreal Layout::leftOf(std::int64_t revision) const {
    const Column& column = columnOf(revision);
    return column.left + column.width * (revision > column.last                               ? 1
                                         : revision > std::max<std::int64_t>(column.first, 2) ? 0.5
                                                                                              : 0);
}

}  // namespace raftarium::gui::storeview
