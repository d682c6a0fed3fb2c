// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file paints a shape list with QPainter, for the software renderer and for export.
#include "gui/kit/theme/shape_paint.h"

#include <QPainter>
#include <QPainterPath>

namespace raftarium::gui {

void paintShape(QPainter& painter, const ShapeList::Part& part, const ShapeList::Shape& shape) {
    using Kind = ShapeList::Kind;
    const auto points = part.pointsOf(shape);
    painter.setPen(Qt::NoPen);
    painter.setBrush(shape.color);
    switch (shape.kind) {
        case Kind::disc:
            painter.drawEllipse(shape.centre, shape.radius, shape.radius);
            break;
        case Kind::convex:
        case Kind::rect:
            painter.drawConvexPolygon(points.data(), static_cast<int>(points.size()));
            break;
        case Kind::arc: {
            painter.setBrush(Qt::NoBrush);
            painter.setPen(QPen(shape.color, shape.width, Qt::SolidLine, Qt::FlatCap));
            const QRectF box(shape.centre.x() - shape.radius, shape.centre.y() - shape.radius, 2 * shape.radius,
                             2 * shape.radius);
            painter.drawArc(box, qRound((90 - shape.from) * 16), qRound(-shape.sweep * 16));
            break;
        }
        case Kind::polyline:
        case Kind::trail: {
            painter.setBrush(Qt::NoBrush);
            QColor color = shape.color;
            if (shape.kind == Kind::trail) color.setAlphaF(color.alphaF() * 0.4F);
            painter.setPen(QPen(color, shape.width, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
            painter.drawPolyline(points.data(), static_cast<int>(points.size()));
            break;
        }
    }
}

void paintText(QPainter& painter, const LetteredText& text) {
    const FittedText written = fitted(text);
    painter.save();
    if (text.look.upright) {
        const QPointF middle = text.box.center();
        painter.translate(middle);
        painter.rotate(-90);
        painter.translate(-middle);
    }
    if (text.look.halo.alpha() > 0) {
        QPainterPath outline;
        outline.addText(written.start, written.font, written.text);
        painter.strokePath(outline, QPen(text.look.halo, kHaloWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    }
    painter.setLayoutDirection(Qt::LeftToRight);  // also if the label starts with a Hebrew key
    painter.setFont(written.font);
    painter.setPen(text.look.color);
    painter.drawText(written.start, written.text);
    painter.restore();
}

void ShapeList::paint(QPainter& painter) const {
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Part& part : parts())
        for (const Shape& shape : part.shapes) paintShape(painter, part, shape);
    for (const LetteredText& text : m_texts) paintText(painter, text);
}

}  // namespace raftarium::gui
