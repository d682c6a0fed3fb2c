// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file places the header, the groups and their lanes from top to bottom.
#include "gui/views/watch/watch_plan.h"

#include <numeric>

namespace raftarium::gui::watchview {
namespace {

qreal rowHeight(const Scene& scene, const Layout& layout, const Row& row, Group group) {
    const Lane& lane = *row.lane;
    const qreal syncedEm = lane.note.empty() ? 2.5 : 4;
    qreal height = std::max((group == kSynced ? syncedEm : 3.6) * row.size, 2.1 * layout.keySize);
    if (lane.message.lines.size() > 1) height = std::max(height, 3 * row.size * layout.messageScale);
    if (scene.accent == "queues") height = std::max(height, (lane.queueCaption.empty() ? 1.9 : 3.9) * layout.queueSize);
    return height;
}

// Stacks the groups with each lane in the group that `member` names, and returns the bottom of the last group.
qreal stackGroups(const Scene& scene, Group Lane::* member, qreal stretch, Layout& layout) {
    std::vector<Row*> order;
    for (Row& row : layout.rows) order.push_back(&row);
    std::ranges::sort(order, {},
                      [](const Row* row) { return std::pair(row->lane->name.client, row->lane->name.number); });
    qreal y = layout.lanesTop;
    for (const Group group : kGroups) {
        GroupBox& box = layout.groups[group];
        box.rows = static_cast<std::size_t>(
            std::ranges::count_if(order, [&](const Row* row) { return row->lane->*member == group; }));
        box.folded = scene.groups[group].count - std::min(box.rows, scene.groups[group].count);
        box.rect = {};
        if (box.rows == 0 && (!scene.groups[group].visible || !scene.showsGroups)) continue;
        const qreal top = y;
        const bool hasTitleRow = scene.showsGroups && (layout.titlesOnTop || box.rows == 0);
        box.titleY = top + (hasTitleRow ? 0.95 : 1.05) * box.size;
        y += hasTitleRow ? (box.rows == 0 ? 1.8 : 1.6) * box.size : 0.1 * layout.size;
        for (Row* row : order) {
            if (row->lane->*member != group) continue;
            row->height = rowHeight(scene, layout, *row, group) * stretch;
            row->y = y + row->height / 2 + (group == kSynced ? 0 : 0.2 * row->size);  // leaves room for a raised flag
            y += row->height;
        }
        y += 0.1 * layout.size;
        if (!hasTitleRow && box.rows == 1) box.titleY = (top + y) / 2 - 0.55 * box.size;
        box.rect = {0, top, 1, y - top};
        y += 0.3 * layout.size;
    }
    return scene.lanes.empty() ? y + 3 * layout.size * stretch : y - 0.3 * layout.size;
}

// Moves each row and group from where it was before the current step toward where it is now.
void slideRows(const Scene& scene, qreal stretch, Layout& layout) {
    qreal progress = 1;
    for (const Row& row : layout.rows)
        if (row.lane->previousGroup != row.lane->group) progress = std::min(progress, row.lane->stepProgress);
    if (progress >= 1) return;
    Layout before = layout;
    const qreal beforeBottom = stackGroups(scene, &Lane::previousGroup, stretch, before);
    const qreal squeeze = std::min(1.0, (layout.lanesBottom - layout.lanesTop) / (beforeBottom - layout.lanesTop));
    const auto slide = [&](qreal from, qreal to) {
        return mix(layout.lanesTop + (from - layout.lanesTop) * squeeze, to, eased(progress));
    };
    for (std::size_t i = 0; i < layout.rows.size(); ++i) layout.rows[i].y = slide(before.rows[i].y, layout.rows[i].y);
    for (const Group group : kGroups) {
        GroupBox& box = layout.groups[group];
        const GroupBox& old = before.groups[group];
        if (box.rect.isEmpty() || old.rect.isEmpty()) continue;
        box.titleY = slide(old.titleY, box.titleY);
        box.rect = {QPointF(0, slide(old.rect.top(), box.rect.top())),
                    QPointF(1, slide(old.rect.bottom(), box.rect.bottom()))};
    }
}

void placeHeader(const Scene& scene, const Plan& plan, qreal top, Layout& layout) {
    std::size_t lines = 2;
    for (const Revision& revision : std::span(scene.revisions).last(plan.openRevisions))
        lines = std::max(lines, revision.lines.size());
    const qreal tagHeight = 1.5 * (scene.showsCompaction ? layout.boundarySize : layout.size);
    layout.tagY = top + tagHeight / 2;
    layout.numberY = top + tagHeight + 0.7 * layout.streamSize;
    layout.cellTop = top + tagHeight + (scene.showsStream ? 1.35 * layout.streamSize : 0.2 * layout.size);
    layout.cellBottom =
        layout.cellTop +
        (scene.showsStream ? (1.15 * static_cast<qreal>(lines) + 0.3) * layout.streamSize : 1.6 * layout.keySize);
    layout.cellBottom = std::max(layout.cellBottom, top + tagHeight + 1.6 * layout.keySize);
    layout.lanesTop = layout.cellBottom + 0.4 * layout.size;
}

}  // namespace

Layout placeRows(const Scene& scene, const Plan& plan) {
    const auto sizeIf = [&](bool accented) { return accented ? plan.size * plan.emphasis : plan.size; };
    Layout layout;
    layout.size = plan.size;
    layout.streamSize = sizeIf(scene.accent == "stream");
    layout.keySize = sizeIf(scene.accent == "keys");
    layout.queueSize = sizeIf(scene.accent == "queues");
    layout.boundarySize = sizeIf(scene.accent == "compaction");
    layout.messageScale = layout.streamSize / plan.size;
    layout.titlesOnTop = plan.titlesOnTop;
    layout.hasFooter = plan.footer;
    for (const Group group : kGroups) layout.groups[group].size = sizeIf(scene.accents(group));
    for (const Lane& lane : std::span(scene.lanes).first(plan.lanes)) {
        const auto owner =
            std::ranges::find(scene.lanes, lane.name.stream, [](const Lane& l) { return l.name.stream; });
        layout.rows.push_back(
            {&lane, 0, 0, layout.groups[lane.group].size, static_cast<std::size_t>(owner - scene.lanes.begin())});
    }
    placeHeader(scene, plan, plan.origin.y(), layout);
    layout.lanesBottom = stackGroups(scene, &Lane::group, 1, layout);
    if (plan.spareHeight > 0) {
        // The lanes take the spare height, up to twice their own. What is left becomes a margin above and below.
        const qreal lanes =
            std::accumulate(layout.rows.begin(), layout.rows.end(), scene.lanes.empty() ? 3 * plan.size : 0,
                            [](qreal sum, const Row& row) { return sum + row.height; });
        const qreal taken = std::min(plan.spareHeight, lanes);
        placeHeader(scene, plan, plan.origin.y() + 0.4 * (plan.spareHeight - taken), layout);
        layout.lanesBottom = stackGroups(scene, &Lane::group, 1 + taken / lanes, layout);
        slideRows(scene, 1 + taken / lanes, layout);
    }
    layout.footerY = layout.lanesBottom + 1.15 * plan.size;
    layout.bottom = layout.lanesBottom + (plan.footer ? 2 * plan.size : 0);
    return layout;
}

}  // namespace raftarium::gui::watchview
