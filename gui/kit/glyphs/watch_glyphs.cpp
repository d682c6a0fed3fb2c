// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/glyphs/watch_glyphs.h"

#include <algorithm>
#include <array>

namespace raftarium::gui {

void drawEyeBadge(ShapeList& shapes, QPointF center, qreal radius, bool isVictim, const Palette& palette) {
    const QColor ink = isVictim ? palette.warning : palette.client;
    const qreal stroke = std::max(1.4, radius * 0.1);
    const QRectF box(center - QPointF(radius, radius), 2 * QSizeF(radius, radius));
    shapes.roundRect(box, radius * 0.4, ink);
    shapes.roundRect(box.adjusted(stroke, stroke, -stroke, -stroke), radius * 0.4 - stroke, palette.stage);
    if (isVictim) {
        for (const qreal left : {-0.38, 0.12})
            shapes.rect({center + QPointF(left, -0.45) * radius, QSizeF(0.26, 0.9) * radius}, ink);
        return;
    }
    // The eyelids are two arcs that meet at the corners of the eye.
    const qreal lid = radius * 0.76, offset = lid / 2;
    shapes.arc(center + QPointF(0, offset), lid, stroke, 300, 120, ink);
    shapes.arc(center - QPointF(0, offset), lid, stroke, 120, 120, ink);
    shapes.disc(center, radius * 0.2, ink);
}

void drawEventDiamond(ShapeList& shapes, QPointF center, qreal radius, const Palette& palette) {
    const std::array corners{center - QPointF(0, radius), center + QPointF(radius, 0), center + QPointF(0, radius),
                             center - QPointF(radius, 0)};
    shapes.convex(corners, palette.accent);
}

}  // namespace raftarium::gui
