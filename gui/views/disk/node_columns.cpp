// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/node_columns.h"

#include <set>

namespace raftarium::gui::diskview {
namespace {

std::vector<std::uint64_t> rangeStartsBefore(const std::vector<DiskMotion>& motions, std::uint64_t end) {
    std::set<std::uint64_t> starts{1};
    for (const DiskMotion& motion : motions) {
        starts.insert(std::max<std::uint64_t>(1, motion.now.node->log.firstIndex));
        starts.insert(motion.now.node->log.lastIndex + 1);
    }
    return {starts.begin(), starts.lower_bound(end)};
}

// The cluster's own entries would only distract from the clients' writes once every disk has them.
bool deservesColumn(const std::vector<DiskMotion>& motions, std::uint64_t index) {
    return std::any_of(motions.begin(), motions.end(), [index](const DiskMotion& motion) {
        const observe::LogView& log = motion.now.node->log;
        const observe::LogEntry* entry = log.find(index);
        return index > log.durableIndex || (entry != nullptr && observe::isClientWrite(*entry->operation));
    });
}

}  // namespace

qreal NodeColumns::rightOf(std::uint64_t index) const {
    if (index + 1 >= firstIndex)
        return left + rangesWidth + entryWidth * static_cast<qreal>(std::min(count, index + 1 - firstIndex));
    const auto ranges = std::upper_bound(rangeStarts.begin(), rangeStarts.end(), index) - rangeStarts.begin();
    return left + rangesWidth * static_cast<qreal>(ranges) / static_cast<qreal>(rangeStarts.size());
}

NodeColumns nodeColumns(const std::vector<DiskMotion>& motions, const QRectF& area, qreal unit) {
    std::uint64_t lastIndex = 0;
    for (const DiskMotion& motion : motions) lastIndex = std::max(lastIndex, motion.now.node->log.lastIndex);
    const auto capacity = static_cast<std::uint64_t>(std::clamp(area.width() / (7.6 * unit), 3.0, 7.0));
    NodeColumns columns;
    columns.unit = unit;
    columns.left = area.left();
    // Ranges take room from the entries, but the newest entry always keeps its column.
    for (columns.count = std::min(lastIndex, capacity - 1);; --columns.count) {
        columns.firstIndex = lastIndex - columns.count + 1;
        columns.rangeStarts = rangeStartsBefore(motions, columns.firstIndex);
        const bool fits = columns.rangeStarts.size() + columns.count <= capacity;
        if (columns.count <= 1 || (fits && deservesColumn(motions, columns.firstIndex))) break;
    }
    const auto ranges = static_cast<qreal>(std::min<std::uint64_t>(columns.rangeStarts.size(), capacity - 1));
    columns.entryWidth = std::min(18 * unit, area.width() / std::max(1.0, ranges + static_cast<qreal>(columns.count)));
    columns.rangesWidth = ranges * std::min(columns.entryWidth, 9 * unit);
    return columns;
}

}  // namespace raftarium::gui::diskview
