// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file places the names, keys, revisions, queues and clients from left to right.
#include "cluster/observe/store_events.h"
#include "gui/views/watch/watch_plan.h"

#include <set>

namespace raftarium::gui::watchview {
namespace {

constexpr std::size_t kMaxFolds = 3;

template <typename Measure>
qreal widestOfRows(const Layout& layout, Measure measure) {
    qreal widest = 0;
    for (const Row& row : layout.rows) widest = std::max(widest, measure(*row.lane, row.size));
    return widest;
}

qreal titleColumnWidth(const Scene& scene, const Layout& layout) {
    qreal width = 0;
    if (layout.titlesOnTop || !scene.showsGroups) return width;
    for (const Group group : kGroups) {
        const GroupBox& box = layout.groups[group];
        if (box.rect.isEmpty()) continue;
        const GroupSummary& summary = scene.groups[group];
        width = std::max({width, 1.1 * summary.title.em * box.size, std::max(summary.subtitle.em, 6.0) * layout.size});
    }
    return width;
}

void placeKeys(const Scene& scene, const Plan& plan, qreal extraWidth, Layout& layout) {
    const auto labelWidth = [&](const Lane& lane, qreal) { return (std::max(lane.keys.em, 1.2) + 1) * layout.keySize; };
    layout.keysRight = layout.keysLeft + widestOfRows(layout, labelWidth) + extraWidth;
    if (!plan.keyColumns) return;
    std::vector<qreal> widths;
    for (const Label& key : scene.keyLabels) widths.push_back((std::max(key.em, 1.4) + 0.8) * layout.keySize);
    for (const Row& row : layout.rows) {
        const auto [first, last] = keySpan(scene, *row.lane);
        qreal missing = labelWidth(*row.lane, 0);
        for (std::size_t i = first; i <= last; ++i) missing -= widths[i];
        for (std::size_t i = first; i <= last && missing > 0; ++i)
            widths[i] += missing / static_cast<qreal>(last - first + 1);
    }
    layout.keyEdges = {layout.keysLeft};
    for (const qreal width : widths)
        layout.keyEdges.push_back(layout.keyEdges.back() + width + extraWidth / static_cast<qreal>(widths.size()));
    layout.keysRight = layout.keyEdges.back();
}

// Returns the stream's columns, each starting at 0. Folds are split at the cursors of the most important lanes.
std::vector<Column> streamColumns(const Scene& scene, const Plan& plan, const Layout& layout) {
    const auto open = std::span(scene.revisions).last(plan.openRevisions);
    const std::int64_t firstOpen = open.empty() ? scene.head + 1 : open.front().main;
    std::set<std::int64_t> edges{scene.first, firstOpen};
    for (const Row& row : layout.rows)
        if (row.lane->cursor > scene.first && row.lane->cursor < firstOpen && edges.size() <= kMaxFolds)
            edges.insert(row.lane->cursor);
    std::vector<Column> columns;
    for (auto edge = edges.begin(); *edge != firstOpen; ++edge) {
        const std::int64_t last = *std::next(edge) - 1;
        const Label label = nameLabel(rangeText(*edge, last).toStdString());
        const qreal em = plan.foldLabels ? std::max(label.em + 0.5, 2.6) : 2.6;
        columns.push_back({*edge, last, nullptr, label, 0, em * layout.size});
    }
    for (const Revision& revision : open) {
        const qreal text = std::max(widestEm(revision.lines), 2.6);
        columns.push_back({revision.main, revision.main, &revision, revision.number, 0,
                           (std::max(text, revision.number.em) + 0.8) * layout.streamSize});
    }
    return columns;
}

void placeStream(const Scene& scene, const Plan& plan, qreal extraWidth, Layout& layout) {
    const qreal compactedFlags = widestOfRows(layout, [&](const Lane& lane, qreal size) {
        return lane.cursor < scene.node->compactRevision ? (flagEm(lane.flag) + 1) * size : 0;
    });
    layout.streamLeft = layout.keysRight + 0.6 * layout.size;
    layout.boundaryX = layout.streamLeft + std::max(compactedFlags, scene.showsCompaction ? 1.4 * layout.size : 0);
    if (scene.showsStream) layout.columns = streamColumns(scene, plan, layout);
    const qreal flags = widestOfRows(layout, [](const Lane& lane, qreal size) { return flagEm(lane.flag) * size; });
    const qreal next = std::max(flags, (std::max(numberLabel(scene.head + 1).em, 3.0) + 0.8) * layout.streamSize);
    const qreal notes = widestOfRows(layout, [](const Lane& lane, qreal size) { return (lane.note.em + 0.6) * size; });
    qreal natural = 0;
    for (const Column& column : layout.columns) natural += column.right;
    const qreal width = std::max(natural, notes - next) + extraWidth;
    qreal x = layout.boundaryX + 0.2 * layout.size;
    layout.nextLeft = x + width;
    layout.nextRight = layout.nextLeft + next;
    for (Column& column : layout.columns) {
        column.left = x;
        x += column.right * width / natural;
        column.right = x;
    }
}

}  // namespace

std::pair<std::size_t, std::size_t> keySpan(const Scene& scene, const Lane& lane) {
    const auto start =
        static_cast<std::size_t>(std::ranges::lower_bound(scene.keys, lane.watcher->key) - scene.keys.begin());
    const std::size_t first = std::min(start, scene.keys.size() - 1);
    std::size_t last = first;
    while (last + 1 < scene.keys.size() && observe::isWatched(*lane.watcher, scene.keys[last + 1])) ++last;
    return {first, last};
}

void placeColumns(const Scene& scene, const Plan& plan, Layout& layout) {
    const qreal size = layout.size;
    const qreal names = widestOfRows(layout, [&](const Lane& lane, qreal rowSize) {
        return std::max(lane.title.em * rowSize, lane.kind.em * size);
    });
    const qreal nameLeft = plan.origin.x() + 0.6 * size + titleColumnWidth(scene, layout);
    layout.nameX = nameLeft + names / 2 + 0.2 * size;
    layout.keysLeft = nameLeft + names + 0.8 * size;
    const qreal spare = 0.7 * plan.spareWidth;
    placeKeys(scene, plan, scene.showsStream ? 0 : spare, layout);
    placeStream(scene, plan, scene.showsStream ? spare : 0, layout);

    layout.queueLeft = layout.queueRight = layout.nextRight + 0.9 * size;
    if (scene.showsQueues)
        layout.queueRight += layout.queueSize * widestOfRows(layout, [](const Lane& lane, qreal) {
                                 return std::max(3.4, lane.queueCaption.em + (lane.tracked->queue ? -0.6 : 0.1));
                             });
    const qreal messages = widestOfRows(layout, [&](const Lane& lane, qreal rowSize) {
        return (widestEm(lane.message.lines) + 1.2) * rowSize * layout.messageScale;
    });
    const qreal clients =
        widestOfRows(layout, [](const Lane& lane, qreal rowSize) { return clientEm(lane) * rowSize; });
    layout.messageLeft = layout.queueRight + (scene.showsQueues ? 0.7 * size : 0);
    layout.messageRight =
        layout.messageLeft + std::max(messages, (scene.isBusy() ? 11 : 6) * size) + 0.3 * plan.spareWidth;
    layout.clientX = layout.messageRight + 1.2 * size + clients / 2;
    layout.right = layout.clientX + clients / 2 + 0.5 * size;
    for (GroupBox& box : layout.groups) {
        if (!box.rect.isEmpty())
            box.rect = {QPointF(plan.origin.x(), box.rect.top()), QPointF(layout.right, box.rect.bottom())};
    }
}

}  // namespace raftarium::gui::watchview
