// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/widgets/fill_bar.h"

#include "gui/kit/theme/theme.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

void hatch(ShapeList& shapes, const QRectF& area, qreal spacing, qreal thickness, const QColor& ink) {
    const qreal first = area.left() - area.height() + spacing / 2;
    for (int line = 0; first + line * spacing < area.right(); ++line) {
        const qreal x = first + line * spacing;
        // From the lower edge up to the right, cut at both sides.
        const qreal from = std::max(x, area.left()), to = std::min(x + area.height(), area.right());
        if (to > from) shapes.line({from, area.bottom() - (from - x)}, {to, area.bottom() - (to - x)}, thickness, ink);
    }
}

}  // namespace

FillBar::FillBar(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, &FillBar::redraw);
    connect(this, &FillBar::changed, this, &FillBar::redraw);
}

void FillBar::draw(ShapeList& shapes) {
    const Theme& theme = *Theme::instance();
    const Palette& palette = theme.color();
    const qreal unit = theme.u();
    if (m_framed) shapes.rect({0, 0, width(), height()}, palette.sunken);
    qreal x = 0;
    const auto part = [&](double bytes) {
        const qreal wanted = width() * bytes / std::max(1.0, m_scale);
        const QRectF area(x, 0, std::clamp(wanted, 0.0, std::max(0.0, width() - x)), height());
        x = area.right();
        return area;
    };
    shapes.rect(part(m_bar.newest), palette.accent);
    shapes.rect(part(m_bar.old), withAlpha(palette.accent, 0.42F));
    shapes.rect(part(m_bar.other), palette.ack);
    const QRectF free = part(m_bar.free);
    if (free.width() > unit) hatch(shapes, free, 7 * unit, 1.5 * unit, palette.dim);
    if (m_framed) shapes.roundFrame({0.5, 0.5, width() - 1, height() - 1}, 0, 1, palette.strongLine);
    if (m_limit > 0)
        shapes.line({width() * m_limit, -3 * unit}, {width() * m_limit, height() + 3 * unit}, 1.5 * unit,
                    palette.warning);
}

StoreUsage FillBar::sample(int part) {
    return {part == 0 ? 1.0 : 0.0, part == 1 ? 1.0 : 0.0, part == 2 ? 1.0 : 0.0, part == 3 ? 1.0 : 0.0};
}

}  // namespace raftarium::gui
