// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/view_shapes.h"

#include "gui/kit/canvas/view_metrics.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

namespace raftarium::gui {
namespace {

qreal segmentLength(QPointF from, QPointF to) { return std::hypot(to.x() - from.x(), to.y() - from.y()); }

std::vector<QPointF> pathPrefix(std::span<const QPointF> path, qreal progress) {
    qreal remaining = 0;
    for (std::size_t i = 1; i < path.size(); ++i) remaining += segmentLength(path[i - 1], path[i]) * progress;
    std::vector<QPointF> prefix{path.front()};
    for (std::size_t i = 1; i < path.size() && remaining > 0.01; ++i) {
        const qreal length = segmentLength(path[i - 1], path[i]);
        if (length <= 0) continue;
        prefix.push_back(path[i - 1] + (path[i] - path[i - 1]) * std::min(1.0, remaining / length));
        remaining -= length;
    }
    return prefix;
}

}  // namespace

void drawBox(ShapeList& shapes, const QRectF& rect, const BoxStyle& style) {
    if (rect.isEmpty()) return;
    const qreal radius = std::min({style.radius, rect.width() / 2, rect.height() / 2});
    if (style.fill.alpha() > 0) shapes.roundRect(rect, radius, style.fill);
    if (style.edge.alpha() == 0) return;
    if (!style.dashed) {
        shapes.roundFrame(rect, radius, style.edgeWidth, style.edge);
        return;
    }
    const auto outline = roundRectOutline(rect, radius);
    std::vector<QPointF> closed(outline.begin(), outline.end());
    closed.push_back(outline.front());
    shapes.dashedPolyline(closed, style.edgeWidth, 4 * style.edgeWidth, 3 * style.edgeWidth, style.edge);
}

qreal drawFirstFittingText(ShapeList& shapes, const QRectF& box, std::initializer_list<QString> choices,
                           const Lettering& look, int minPixels) {
    for (const QString& choice : choices) {
        const qreal width = textWidth(choice, look);
        if (width <= 0) continue;
        Lettering sized = look;
        if (width > box.width() + 0.01) sized.pixels = static_cast<int>(look.pixels * box.width() / width);
        if (sized.pixels < minPixels) continue;
        shapes.text(box, choice, sized);
        return std::min(width, box.width());
    }
    return 0;
}

QSizeF tagSize(const QString& text, const Lettering& look) {
    return {textWidth(text, look) + look.pixels, 1.7 * look.pixels};
}

void drawTag(ShapeList& shapes, const QRectF& rect, const QString& text, const Lettering& look, const BoxStyle& style) {
    drawBox(shapes, rect, style);
    shapes.text(rect, text, look);
}

QPointF drawArrow(ShapeList& shapes, std::span<const QPointF> path, qreal width, const QColor& color, qreal progress) {
    if (path.empty()) return {};
    std::vector<QPointF> line = pathPrefix(path, progress);
    const QPointF tip = line.back();
    if (line.size() < 2) return tip;
    const QPointF before = line[line.size() - 2];
    const qreal length = segmentLength(before, tip);
    const QPointF along = (tip - before) / length;
    const qreal head = 6 + 3 * width;
    const QPointF across = QPointF(-along.y(), along.x()) * (0.55 * head);
    line.back() = tip - along * std::min(length * 0.99, head * 0.8);
    shapes.polyline(line, width, color);
    shapes.convex(std::array{tip, tip - along * head + across, tip - along * head - across}, color);
    return tip;
}

void drawHatching(ShapeList& shapes, const QRectF& rect, qreal spacing, const QColor& color) {
    if (rect.isEmpty() || spacing <= 0) return;
    const auto lines = static_cast<int>((rect.width() + rect.height()) / spacing);
    for (int line = 1; line <= lines; ++line) {
        const qreal sum = line * spacing;  // x + y along this line
        const qreal left = std::max<qreal>(0, sum - rect.height());
        const qreal right = std::min(sum, rect.width());
        if (right <= left) continue;
        shapes.line(rect.topLeft() + QPointF(left, sum - left), rect.topLeft() + QPointF(right, sum - right),
                    spacing / 7, color);
    }
}

void drawCross(ShapeList& shapes, QPointF center, qreal radius, const QColor& color) {
    shapes.line(center + QPointF(-radius, -radius), center + QPointF(radius, radius), radius * 0.4, color);
    shapes.line(center + QPointF(-radius, radius), center + QPointF(radius, -radius), radius * 0.4, color);
}

void drawCountdown(ShapeList& shapes, QPointF center, qreal radius, qreal share, const QColor& color,
                   const Palette& palette) {
    shapes.ring(center, radius, radius / 2.5, palette.ringTrack);
    // Whole steps keep most frames identical, which makes them free to render.
    const qreal sweep = 3 * std::ceil(120 * std::clamp(share, 0.0, 1.0));
    if (sweep > 0) shapes.arc(center, radius, radius / 2.5, 0, sweep, color);
}

void drawStepNumber(ShapeList& shapes, QPointF center, int number, int pixels, const QColor& fill, const QColor& ink) {
    const qreal radius = 0.7 * pixels;
    shapes.disc(center, radius, fill);
    shapes.text({center.x() - radius, center.y() - radius, 2 * radius, 2 * radius}, QString::number(number),
                {.color = ink, .pixels = pixels, .weight = QFont::Bold});
}

}  // namespace raftarium::gui
