// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the top of the wide layout: the revision stream, the compaction boundary and the column headings.
#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

namespace raftarium::gui::watchview {
namespace {

// Headings are placed in order of importance. One that has no room is left out.
class Headings {
public:
    Headings(const Painter& painter, const QRectF& body) : m_painter(painter), m_body(body) {}

    void add(QPointF center, const Label& label, const TextStyle& style, const QColor& fill = Qt::transparent) {
        if (label.empty()) return;
        const qreal padding = fill.alpha() > 0 ? 0.8 : 0.1;
        QRectF rect = centeredRect(center, (label.em + padding) * style.size, 1.35 * style.size);
        rect.moveLeft(std::max(m_body.left(), std::min(rect.left(), m_body.right() - rect.width())));
        const QRectF ink = rect.adjusted(0, 0.1 * style.size, 0, -0.1 * style.size);
        if (std::ranges::any_of(m_taken, [&](const QRectF& taken) { return taken.intersects(ink); })) return;
        reserve(ink);
        drawBox(m_painter.shapes, rect, {.fill = fill, .radius = 0.3 * style.size});
        m_painter.text(rect.center(), label, style);
    }
    void reserve(const QRectF& rect) { m_taken.push_back(rect); }

private:
    const Painter& m_painter;
    QRectF m_body;
    std::vector<QRectF> m_taken;
};

void drawFold(const Painter& painter, const Layout& layout, const Column& column, const QRectF& rect) {
    const int room = std::max(2, static_cast<int>(rect.width() / (0.42 * layout.size)));
    const auto stripes = static_cast<int>(std::clamp<std::int64_t>(column.last - column.first + 1, 1, room));
    const qreal pitch = rect.width() / stripes;
    for (int stripe = 0; stripe < stripes; ++stripe)
        painter.shapes.rect({rect.left() + (stripe + 0.2) * pitch, rect.top(), 0.6 * pitch, rect.height()},
                            painter.palette.strongLine);
    if (column.label.em * layout.size <= column.right - column.left)
        painter.text({column.center(), layout.numberY}, column.label, {layout.size, painter.palette.dim});
    painter.output.hitAreas.push_back(
        {.rect = rect,
         .fold = kRevisionsFold,
         .tooltip = QCoreApplication::translate("WatchStage", "Revisions %1. Click to show more or fewer.")
                        .arg(column.label.text)});
}

void drawCells(const Painter& painter, const Layout& layout) {
    const Palette& palette = painter.palette;
    const qreal size = layout.streamSize;
    const auto cellRect = [&](qreal left, qreal right) {
        return QRectF(QPointF(left + 0.1 * size, layout.cellTop), QPointF(right - 0.1 * size, layout.cellBottom));
    };
    for (const Column& column : layout.columns) {
        if (!column.revision) {
            drawFold(painter, layout, column, cellRect(column.left, column.right));
            continue;
        }
        const bool isHead = column.last == painter.scene.head;
        painter.cell(cellRect(column.left, column.right), *column.revision, size);
        const QPointF number(column.center(), layout.numberY);
        painter.text(number, column.label,
                     {size, isHead ? palette.accent : palette.text, isHead ? QFont::Bold : QFont::Normal});
        if (painter.scene.revisionsUnfolded)
            painter.output.hitAreas.push_back(
                {.rect = centeredRect(number, column.right - column.left, size),
                 .fold = kRevisionsFold,
                 .tooltip = QCoreApplication::translate("WatchStage", "Show fewer revisions")});
    }
    const QRectF next = cellRect(layout.nextLeft, layout.nextRight);
    drawBox(painter.shapes, next, {.edge = palette.dim, .edgeWidth = size / 16, .radius = 0.35 * size, .dashed = true});
    painter.text({next.center().x(), layout.numberY}, numberLabel(painter.scene.head + 1), {size, palette.dim});
    painter.text(next.center(), proseLabel(QCoreApplication::translate("WatchStage", "next")),
                 {layout.size, palette.dim});
}

void drawBoundary(const Painter& painter, const Layout& layout, Headings& headings) {
    const Palette& palette = painter.palette;
    const bool accented = painter.scene.accent == "compaction";
    const QColor color = accented ? palette.accent : palette.dim;
    const qreal x = mix(layout.streamLeft, layout.boundaryX, eased(painter.scene.boundarySlide));
    const QRectF gone(QPointF(layout.streamLeft, layout.cellTop), QPointF(x, layout.lanesBottom));
    drawHatching(painter.shapes, gone, 0.7 * layout.size, palette.strongLine);
    painter.shapes.line({x, layout.tagY}, {x, layout.lanesBottom}, layout.size / (accented ? 5 : 8), color);
    const QString text =
        QCoreApplication::translate("WatchStage", "compacted at %1").arg(painter.scene.node->compactRevision);
    headings.add({x, layout.tagY}, proseLabel(text), {layout.boundarySize, palette.stage, QFont::Bold}, color);
    painter.target(gone, {}, text);
}

// The band below a key is interrupted by the title line of each group.
void drawKeyBand(const Painter& painter, const Layout& layout, const QRectF& key) {
    const QColor color = withAlpha(painter.palette.accent, static_cast<float>(0.17 * painter.scene.appear));
    qreal top = key.bottom();
    const auto fillTo = [&](qreal bottom) {
        if (bottom > top) painter.shapes.rect({key.left(), top, key.width(), bottom - top}, color);
    };
    for (const GroupBox& box : layout.groups) {
        if (!painter.scene.showsGroups || box.rect.isEmpty() || (!layout.titlesOnTop && box.rows > 0)) continue;
        fillTo(box.rect.top());
        top = box.titleY + 0.7 * box.size;
    }
    fillTo(layout.lanesBottom);
}

void drawKeyColumns(const Painter& painter, const Layout& layout, qreal y, Headings& headings) {
    const Scene& scene = painter.scene;
    const Palette& palette = painter.palette;
    for (std::size_t i = 0; i + 1 < layout.keyEdges.size(); ++i) {
        const qreal width = layout.keyEdges[i + 1] - layout.keyEdges[i] - 2;
        const QRectF rect = centeredRect({layout.keyEdges[i] + 1 + width / 2, y}, width, 1.45 * layout.keySize);
        const bool lit = std::ranges::count(scene.litKeys, scene.keys[i]) > 0;
        if (lit) {
            drawKeyBand(painter, layout, rect);
            painter.shapes.roundRect(rect, 0.25 * layout.keySize, palette.accent);
        }
        painter.text(rect.center(), scene.keyLabels[i],
                     {layout.keySize, lit ? palette.onAccent : palette.text, lit ? QFont::Bold : QFont::Normal});
        headings.reserve(rect);
    }
}

}  // namespace

void drawStream(const Painter& painter, const Layout& layout, const QRectF& body) {
    const Scene& scene = painter.scene;
    const Palette& palette = painter.palette;
    const TextStyle heading{layout.size, palette.text, QFont::Bold};
    const qreal y = layout.cellBottom - 0.8 * layout.keySize;
    Headings headings(painter, body);
    headings.add({layout.right, layout.tagY}, scene.hold, {layout.size, palette.stage, QFont::Bold}, palette.warning);
    drawKeyColumns(painter, layout, y, headings);
    if (scene.showsCompaction) drawBoundary(painter, layout, headings);
    if (scene.showsStream) {
        drawCells(painter, layout);
        headings.reserve({QPointF(layout.boundaryX, layout.numberY - 0.5 * layout.streamSize),
                          QPointF(layout.nextRight, layout.cellBottom)});
        const Label head = proseLabel(QCoreApplication::translate("WatchStage", "head"));
        if (!layout.columns.empty())
            headings.add({layout.headX(), layout.tagY}, scene.isBusy() ? scene.rate : head,
                         {layout.size, palette.onAccent, QFont::Bold}, palette.accent);
        const qreal titleX = layout.columns.empty() ? (layout.nextLeft + layout.nextRight) / 2
                                                    : mix(layout.boundaryX, layout.headX() - 2 * layout.size,
                                                          scene.showsCompaction ? 0.62 : 0.45);
        headings.add({titleX, layout.tagY}, proseLabel(QCoreApplication::translate("WatchStage", "Revision stream")),
                     heading);
    }
    if (layout.rows.empty()) return;
    headings.add({layout.clientX, y}, proseLabel(QCoreApplication::translate("WatchStage", "Client")), heading);
    if (scene.showsQueues)
        headings.add({(layout.queueLeft + layout.queueRight) / 2, y},
                     proseLabel(QCoreApplication::translate("WatchStage", "Queue")),
                     {layout.size, scene.accent == "queues" ? palette.accent : palette.text, QFont::Bold});
    const qreal keysX = (layout.keysLeft + layout.keysRight) / 2;
    const qreal keysY = layout.keyEdges.empty() ? y : y - 0.75 * layout.keySize - 0.8 * layout.size;
    headings.add({keysX, keysY}, proseLabel(QCoreApplication::translate("WatchStage", "Keys")), heading);
    headings.add({body.left(), y}, proseLabel(QCoreApplication::translate("WatchStage", "Watchers")), heading);
}

}  // namespace raftarium::gui::watchview
