// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_canvas.h"

namespace raftarium::gui::storeview {

Lettering Canvas::label(const QColor& color, qreal size, int weight) const {
    const int pixels = std::max(minTextPixels(input), static_cast<int>(em * size));
    return {.color = color, .pixels = pixels, .weight = weight, .isData = false};
}

Lettering Canvas::data(const QColor& color, qreal size, int weight) const {
    Lettering look = label(color, size, weight);
    look.isData = true;
    return look;
}

Lettering Canvas::code(const QColor& color, qreal size) const {
    Lettering look = data(color, size, QFont::DemiBold);
    look.fixed = true;
    return look;
}

qreal Canvas::text(const QRectF& box, std::initializer_list<QString> choices, const Lettering& look) const {
    return drawFirstFittingText(shapes, box, choices, look, std::max(minTextPixels(input), look.pixels * 6 / 10));
}

void Canvas::elidedText(const QRectF& box, const QString& whole, const Lettering& look) const {
    if (text(box, {whole}, look) > 0 || whole.isEmpty()) return;
    Lettering small = look;
    small.pixels = std::max(minTextPixels(input), look.pixels * 7 / 10);
    text(box, {elidedLabel(whole.toStdString(), small, box.width())}, small);
}

void Canvas::panel(const QRectF& rect, bool accented) const {
    drawBox(shapes, rect,
            {.fill = palette.sunken,
             .edge = accented ? palette.accent : palette.line,
             .edgeWidth = (accented ? 0.12 : 0.05) * em,
             .radius = 0.5 * em});
}

void Canvas::heading(const QRectF& box, const QString& title, const QString& note) const {
    const qreal used = text(box, {title}, leftAligned(label(palette.text, 1.25, QFont::Bold)));
    text(box.adjusted(used + 0.5 * em, 0, 0, 0), {note}, leftAligned(label(palette.dim)));
}

Lettering leftAligned(Lettering look) {
    look.across = Qt::AlignLeft;
    return look;
}

}  // namespace raftarium::gui::storeview
