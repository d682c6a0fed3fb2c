// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/report_icon.h"

#include "gui/kit/theme/theme.h"

namespace raftarium::gui {

ReportIcon::ReportIcon(QQuickItem* parent) : ShapeItem(parent) {
    const auto resize = [this] { setImplicitSize(Theme::instance()->bodySize(), Theme::instance()->bodySize()); };
    resize();
    connect(Theme::instance(), &Theme::changed, this, resize);
    connect(this, &ReportIcon::changed, this, [this] { redraw(); });
}

// The icons are designed on a grid of 16 by 16.
void ReportIcon::draw(ShapeList& shapes) {
    const qreal scale = width() / 16;
    const auto scaled = [&](std::vector<QPointF> points) {
        for (QPointF& point : points) point *= scale;
        return points;
    };
    const auto stroke = [&](std::vector<QPointF> points) {
        shapes.polyline(scaled(std::move(points)), 1.5 * scale, m_color);
    };
    switch (m_kind) {
        case Check:
            return stroke({{2.5, 8.5}, {6, 12}, {13.5, 4}});
        case Cross:
            stroke({{3.5, 3.5}, {12.5, 12.5}});
            return stroke({{12.5, 3.5}, {3.5, 12.5}});
        case Warning:
            stroke({{8, 14}, {1.5, 14}, {8, 2}, {14.5, 14}, {8, 14}});
            stroke({{8, 6.5}, {8, 9.7}});
            return shapes.disc(QPointF(8, 11.7) * scale, 0.9 * scale, m_color);
        case Copy:
            stroke({{2, 10.5}, {2, 2}, {10.5, 2}});
            return shapes.roundFrame({QPointF(5, 5) * scale, QSizeF(10, 10) * scale}, 2 * scale, 1.5 * scale, m_color);
        case Crown:
            shapes.convex(scaled({{1, 13}, {1, 4}, {11, 13}}), m_color);
            shapes.convex(scaled({{2.5, 13}, {8, 3}, {13.5, 13}}), m_color);
            return shapes.convex(scaled({{5, 13}, {15, 4}, {15, 13}}), m_color);
    }
}

}  // namespace raftarium::gui
