// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/dashed_frame.h"

namespace raftarium::gui {

void DashedFrame::draw(ShapeList& shapes) {
    const qreal inside = m_lineWidth / 2;
    const QRectF rect = boundingRect().adjusted(inside, inside, -inside, -inside);
    if (rect.width() <= 0 || rect.height() <= 0) return;
    const auto corners = roundRectOutline(rect, m_radius);
    std::vector<QPointF> outline(corners.begin(), corners.end());
    outline.push_back(outline.front());
    shapes.dashedPolyline(outline, m_lineWidth, 4 * m_lineWidth, 3 * m_lineWidth, m_color);
}

}  // namespace raftarium::gui
