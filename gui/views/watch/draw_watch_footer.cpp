// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the last line of the wide layout: the legend, and the request that waits while a question is open.
#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

namespace raftarium::gui::watchview {

void drawFooter(const Painter& painter, const Layout& layout, const QRectF& body) {
    if (!layout.hasFooter) return;
    const Scene& scene = painter.scene;
    const Palette& palette = painter.palette;
    const qreal size = layout.size;
    qreal right = body.right();
    if (!scene.request.empty()) {
        const qreal width = (scene.request.em + 1.2) * size;
        const QRectF rect(right - width, layout.footerY - 0.8 * size, width, 1.6 * size);
        drawBox(painter.shapes, rect,
                {.edge = palette.accent, .edgeWidth = size / 12, .radius = 0.8 * size, .dashed = true});
        painter.text(rect.center(), scene.request, {size, palette.accent, QFont::Bold});
        right -= width + size;
    }
    qreal x = body.left() + 0.6 * size;
    const auto add = [&](const QString& text, const auto& drawSymbol) {
        const Label label = proseLabel(text);
        if (x + (label.em + 1.9) * size > right) return;
        drawSymbol(QPointF(x + 0.7 * size, layout.footerY));
        painter.text({x + 1.8 * size, layout.footerY}, label, {size, palette.dim, QFont::Normal, Qt::AlignLeft});
        x += (label.em + 2.6) * size;
    };
    const auto anyLane = [&](const auto& test) {
        return std::ranges::any_of(layout.rows, [&](const Row& row) { return test(*row.lane); });
    };
    if (!layout.rows.empty())
        add(QCoreApplication::translate("WatchStage", "next revision"),
            [&](QPointF at) { painter.flag(at - QPointF(0.6 * size, 0), {}, 0.9 * size, palette.text); });
    if (scene.showsStream && anyLane([](const Lane& lane) { return lane.tracked->sentEvents > 0; }))
        add(QCoreApplication::translate("WatchStage", "sent"),
            [&](QPointF at) { painter.dot(at, 0.33 * size, true, palette.dim); });
    if (scene.showsStream &&
        anyLane([&](const Lane& lane) { return lane.group != kCanceled && lane.cursor <= scene.head; }))
        add(QCoreApplication::translate("WatchStage", "still to come"),
            [&](QPointF at) { painter.dot(at, 0.33 * size, false, palette.text); });
    if (anyLane([](const Lane& lane) { return lane.group == kVictim; }))
        add(QCoreApplication::translate("WatchStage", "held until the queue has room"),
            [&](QPointF at) { painter.pauseSign(at, 0.85 * size); });
    if (!scene.showsCompaction) return;
    add(QCoreApplication::translate("WatchStage", "compacted"), [&](QPointF at) {
        const QRectF rect = centeredRect(at, 1.3 * size, size);
        drawHatching(painter.shapes, rect, 0.5 * size, palette.dim);
        drawBox(painter.shapes, rect, {.edge = palette.dim, .edgeWidth = size / 16, .radius = 0.15 * size});
    });
}

}  // namespace raftarium::gui::watchview
