// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/disk_canvas.h"

#include <algorithm>

namespace raftarium::gui::diskview {
namespace {

Lettering letteringOf(const TextStyle& style, qreal pixels) {
    return {.color = style.color,
            .pixels = static_cast<int>(pixels),
            .weight = style.bold ? QFont::Bold : QFont::Normal,
            .fixed = style.fixed,
            .across = style.align,
            .isData = style.isData};
}

}  // namespace

qreal Canvas::widthOf(const QString& text, const TextStyle& style) const {
    return textWidth(text, letteringOf(style, std::max(style.pixels, minPixels)));
}

qreal Canvas::label(const QRectF& box, std::initializer_list<QString> texts, const TextStyle& style) const {
    if (box.height() < minPixels) return 0;
    const qreal pixels = std::max(minPixels, std::min(style.pixels, box.height() / 1.1));
    return drawFirstFittingText(shapes, box, texts, letteringOf(style, pixels), static_cast<int>(minPixels));
}

void Canvas::labelPair(const QRectF& box, const QString& name, const QString& detail, const TextStyle& style) const {
    TextStyle first = style;
    first.bold = true;
    const TextStyle second{.color = palette.dim, .pixels = 0.9 * style.pixels, .align = Qt::AlignLeft};
    const qreal nameWidth = widthOf(name, first);
    const qreal gap = 0.35 * style.pixels;
    const qreal total = nameWidth + gap + widthOf(detail, second);
    if (detail.isEmpty() || total > box.width() + 0.01) {
        label(box, {name}, first);
        return;
    }
    const qreal left = style.align == Qt::AlignLeft ? box.left() : box.center().x() - total / 2;
    label({left, box.top(), nameWidth, box.height()}, {name}, first);
    label({left + nameWidth + gap, box.top(), total - nameWidth - gap, box.height()}, {detail}, second);
}

void Canvas::step(const QRectF& box, int number, const QString& name, const TextStyle& style) const {
    QRectF rest = box;
    if (layers.request && layers.entry) {
        const qreal pixels = std::max(minPixels, std::min(style.pixels, box.height() / 1.45));
        drawStepNumber(shapes, {box.left() + 0.7 * pixels, box.center().y()}, number, static_cast<int>(pixels),
                       style.color, palette.stage);
        rest.setLeft(box.left() + 1.8 * pixels);
    }
    label(rest, {name}, {.color = style.color, .pixels = style.pixels, .bold = true, .align = Qt::AlignLeft});
}

void Canvas::arrow(std::initializer_list<QPointF> path, const QColor& color, qreal progress) const {
    drawArrow(shapes, std::span(path.begin(), path.size()), 1.2 * lineWidth(), color, progress);
}

void Canvas::selectionFrame(const QRectF& rect, qreal radius) const {
    const qreal gap = std::max(1.6 * lineWidth(), 0.2 * radius);
    drawBox(shapes, inset(rect, -gap, -gap),
            {.edge = palette.accent,
             .edgeWidth = std::max(1.6 * lineWidth(), 0.14 * radius),
             .radius = std::max(0.6 * minPixels, radius + gap)});
}

QRectF band(const QRectF& rect, qreal from, qreal to) {
    return {rect.left(), rect.top() + from * rect.height(), rect.width(), (to - from) * rect.height()};
}

QRectF inset(const QRectF& rect, qreal horizontal, qreal vertical) {
    return rect.adjusted(horizontal, vertical, -horizontal, -vertical);
}

}  // namespace raftarium::gui::diskview
