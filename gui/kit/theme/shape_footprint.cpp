// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/shape_footprint.h"

#include <QHashFunctions>
#include <QtMath>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

std::size_t appearanceHash(const ShapeList::Part& part, const ShapeList::Shape& shape) {
    const auto points = part.pointsOf(shape);
    return qHashMulti(qHashBits(points.data(), points.size_bytes()), static_cast<int>(shape.kind), shape.color.rgba(),
                      shape.centre.x(), shape.centre.y(), shape.radius, shape.width);
}

std::size_t appearanceHash(const LetteredText& text) {
    const Lettering& look = text.look;
    return qHashMulti(0, text.text, text.box.x(), text.box.y(), text.box.width(), text.box.height(), look.color.rgba(),
                      look.pixels, look.weight, look.fixed, static_cast<int>(look.across), look.shrinks,
                      look.halo.rgba(), look.upright);
}

QRectF paintedBounds(const ShapeList::Part& part, const ShapeList::Shape& shape) {
    QPointF min = shape.centre, max = shape.centre;
    const auto points = part.pointsOf(shape);
    if (!points.empty()) min = max = points.front();
    for (const QPointF& point : points) {
        min = {std::min(min.x(), point.x()), std::min(min.y(), point.y())};
        max = {std::max(max.x(), point.x()), std::max(max.y(), point.y())};
    }
    const qreal margin = std::abs(shape.radius) + std::abs(shape.width) / 2 + 1;
    return QRectF(min, max).adjusted(-margin, -margin, margin, margin);
}

QRectF paintedBounds(const LetteredText& text) {
    // Glyphs from a fallback font can reach beyond the line.
    const qreal margin = kHaloWidth + text.look.pixels / 4.0;
    return fitted(text).letters.adjusted(-margin, -margin, margin, margin);
}

std::optional<std::size_t> arcEndsHash(const ShapeList::Shape& arc, const QRectF& area) {
    const QRectF box = area.adjusted(-2, -2, 2, 2).translated(-arc.centre);  // includes antialiasing
    const qreal nearest =
        std::hypot(std::clamp(0.0, box.left(), box.right()), std::clamp(0.0, box.top(), box.bottom()));
    const qreal farthest = std::hypot(std::max(-box.left(), box.right()), std::max(-box.top(), box.bottom()));
    if (nearest > arc.radius + arc.width / 2 || farthest < arc.radius - arc.width / 2) return std::nullopt;
    if (nearest == 0 || arc.width > arc.radius) return qHashMulti(0, arc.from, arc.sweep);

    const auto angleOf = [](QPointF point) { return qRadiansToDegrees(std::atan2(point.x(), -point.y())); };
    const qreal middle = angleOf(box.center());
    const auto distance = [middle](qreal angle) { return std::abs(std::remainder(angle - middle, 360)); };
    const qreal reach = std::max({distance(angleOf(box.topLeft())), distance(angleOf(box.topRight())),
                                  distance(angleOf(box.bottomLeft())), distance(angleOf(box.bottomRight()))});
    const auto visibleEnd = [&](qreal angle) { return distance(angle) <= reach ? 2 * std::lround(angle * 16) + 1 : 0; };
    const long start = visibleEnd(arc.from), end = visibleEnd(arc.from + arc.sweep);
    if (start == 0 && end == 0 && distance(arc.from + arc.sweep / 2) > arc.sweep / 2) return std::nullopt;
    return qHashMulti(0, start, end);
}

}  // namespace raftarium::gui
