// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Layout places a Scene on a wide stage. It uses the largest text that fits, and drops detail if nothing does.
#pragma once

#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/watch/watch_scene.h"

namespace raftarium::gui::watchview {

// A column of the stream: one open revision, or a fold of several.
struct Column {
    std::int64_t first = 0, last = 0;
    const Revision* revision = nullptr;  // null in a fold
    Label label;
    qreal left = 0, right = 0;

    qreal center() const { return (left + right) / 2; }
};

struct Row {
    const Lane* lane = nullptr;
    qreal y = 0, height = 0;  // `y` is the middle
    qreal size = 0;           // of the row's text
    std::size_t owner = 0;    // the row that has this stream's queue and client
};

struct GroupBox {
    QRectF rect;  // empty if the group is hidden
    qreal size = 0, titleY = 0;
    std::size_t rows = 0, folded = 0;
};

// All values are in pixels. A "size" is a font size.
struct Layout {
    qreal size = 0, streamSize = 0, keySize = 0, queueSize = 0, boundarySize = 0, messageScale = 1;
    bool titlesOnTop = false, hasFooter = false;

    qreal nameX = 0, keysLeft = 0, keysRight = 0;
    std::vector<qreal> keyEdges;  // one more than there are key columns; empty if each lane has a label instead
    qreal streamLeft = 0, boundaryX = 0, nextLeft = 0, nextRight = 0;
    std::vector<Column> columns;
    qreal queueLeft = 0, queueRight = 0, messageLeft = 0, messageRight = 0, clientX = 0, right = 0;

    qreal tagY = 0, numberY = 0, cellTop = 0, cellBottom = 0, lanesTop = 0, lanesBottom = 0, footerY = 0, bottom = 0;
    std::array<GroupBox, kGroups.size()> groups;
    std::vector<Row> rows;  // in the order of Scene::lanes

    // The left edge of a revision. Compacted revisions lie left of the boundary.
    qreal xOf(std::int64_t revision) const;
    // Where the line drops from the newest revision.
    qreal headX() const;
};

// The first and last key column that a lane covers.
std::pair<std::size_t, std::size_t> keySpan(const Scene& scene, const Lane& lane);

inline qreal flagEm(const Label& number) { return number.em + 1.4; }
inline qreal clientEm(const Lane& lane) { return std::max<qreal>(1.9, lane.client.em + 0.8); }

}  // namespace raftarium::gui::watchview
