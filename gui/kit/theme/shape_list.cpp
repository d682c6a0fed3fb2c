// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/shape_list.h"

#include <QtMath>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

QPointF polar(QPointF centre, qreal radius, qreal degrees) {
    const qreal radians = qDegreesToRadians(degrees - 90);
    return {centre.x() + radius * std::cos(radians), centre.y() + radius * std::sin(radians)};
}

std::array<QPointF, 32> roundRectOutline(const QRectF& rect, qreal radius) {
    constexpr std::size_t steps = 7;  // of a corner
    static const auto kCorner = [] {
        std::array<QPointF, steps + 1> points;
        for (std::size_t i = 0; i < points.size(); ++i)
            points[i] = polar({}, 1, static_cast<qreal>(i) * 90.0 / static_cast<qreal>(steps));
        return points;
    }();
    const qreal r = std::min({radius, rect.width() / 2, rect.height() / 2});
    const qreal left = rect.left() + r, right = rect.right() - r, top = rect.top() + r, bottom = rect.bottom() - r;
    std::array<QPointF, 4 * (steps + 1)> points;
    for (std::size_t i = 0; i <= steps; ++i) {
        const qreal x = kCorner[i].x() * r, y = kCorner[i].y() * r;
        points[i] = {right + x, top + y};
        points[i + 8] = {right - y, bottom + x};
        points[i + 16] = {left - x, bottom - y};
        points[i + 24] = {left + y, top - x};
    }
    return points;
}

bool ShapeList::Part::isLike(const Part& other) const {
    const auto same = [](const QPointF& a, const QPointF& b) { return a.x() == b.x() && a.y() == b.y(); };
    return shapes == other.shapes &&
           std::equal(points.begin(), points.end(), other.points.begin(), other.points.end(), same);
}

void ShapeList::clear() {
    for (Part& part : m_parts) {
        part.shapes.clear();
        part.points.clear();
    }
    m_used = 1;
    m_texts.clear();
}

std::size_t ShapeList::size() const {
    std::size_t sum = 0;
    for (const Part& part : parts()) sum += part.shapes.size();
    return sum;
}

void ShapeList::beginPart() {
    if (++m_used > m_parts.size()) m_parts.emplace_back();
}

void ShapeList::add(Kind kind, std::span<const QPointF> points, qreal width, const QColor& color) {
    Part& part = this->part();
    Shape shape{.kind = kind, .color = color, .centre = {}, .width = width};
    shape.first = static_cast<std::uint32_t>(part.points.size());
    shape.count = static_cast<std::uint32_t>(points.size());
    part.points.insert(part.points.end(), points.begin(), points.end());
    part.shapes.push_back(shape);
}

void ShapeList::disc(QPointF centre, qreal radius, const QColor& color) {
    part().shapes.push_back({.kind = Kind::disc, .color = color, .centre = centre, .radius = radius});
}

void ShapeList::arc(QPointF centre, qreal radius, qreal width, qreal from, qreal sweep, const QColor& color) {
    if (sweep <= 0.01 || radius <= 0) return;
    part().shapes.push_back({.kind = Kind::arc,
                             .color = color,
                             .centre = centre,
                             .radius = radius,
                             .width = width,
                             .from = from,
                             .sweep = std::min(sweep, qreal(360))});
}

void ShapeList::text(const QRectF& box, const QString& text, const Lettering& look) {
    if (!text.isEmpty() && box.width() > 0) m_texts.push_back({box, text, look});
}

void ShapeList::dashedRing(QPointF centre, qreal radius, qreal width, int dashes, const QColor& color) {
    const qreal step = 360.0 / std::max(dashes, 1);
    for (int i = 0; i < dashes; ++i) arc(centre, radius, width, i * step, step * 0.6, color);
}

void ShapeList::line(QPointF a, QPointF b, qreal width, const QColor& color) {
    const QPointF points[] = {a, b};
    add(Kind::polyline, points, width, color);
}

void ShapeList::dashedLine(QPointF a, QPointF b, qreal width, qreal dash, qreal space, const QColor& color) {
    const QPointF points[] = {a, b};
    dashedPolyline(points, width, dash, space, color);
}

void ShapeList::polyline(std::span<const QPointF> points, qreal width, const QColor& color) {
    if (points.size() >= 2) add(Kind::polyline, points, width, color);
}

void ShapeList::dashedPolyline(std::span<const QPointF> points, qreal width, qreal dash, qreal space,
                               const QColor& color) {
    bool on = true;
    qreal left = dash;
    std::vector<QPointF> current;
    for (std::size_t i = 0; i + 1 < points.size(); ++i) {
        QPointF at = points[i];
        const QPointF whole = points[i + 1] - at;
        qreal rest = std::hypot(whole.x(), whole.y());
        if (rest <= 0) continue;
        const QPointF unit = whole / rest;
        if (on && current.empty()) current.push_back(at);
        while (rest > left) {
            at += unit * left;
            rest -= left;
            if (on) {
                current.push_back(at);
                polyline(current, width, color);
                current.clear();
            } else {
                current.push_back(at);
            }
            on = !on;
            left = on ? dash : space;
        }
        left -= rest;
        if (on) current.push_back(points[i + 1]);
    }
    if (on) polyline(current, width, color);
}

void ShapeList::trail(std::span<const QPointF> points, qreal width, const QColor& color) {
    if (points.size() >= 2) add(Kind::trail, points, width, color);
}

void ShapeList::convex(std::span<const QPointF> points, const QColor& color) {
    if (points.size() >= 3) add(Kind::convex, points, 0, color);
}

void ShapeList::rect(const QRectF& rect, const QColor& color) {
    if (rect.width() <= 0 || rect.height() <= 0) return;
    const QPointF corners[] = {rect.topLeft(), rect.topRight(), rect.bottomRight(), rect.bottomLeft()};
    add(Kind::rect, corners, 0, color);
}

void ShapeList::roundRect(const QRectF& rect, qreal radius, const QColor& color) {
    if (rect.width() > 0 && rect.height() > 0) convex(roundRectOutline(rect, radius), color);
}

void ShapeList::roundFrame(const QRectF& rect, qreal radius, qreal width, const QColor& color) {
    const auto outline = roundRectOutline(rect.adjusted(width / 2, width / 2, -width / 2, -width / 2), radius);
    std::array<QPointF, outline.size() + 2> closed;
    std::copy(outline.begin(), outline.end(), closed.begin());
    closed[outline.size()] = outline[0];
    closed[outline.size() + 1] = outline[1];
    polyline(closed, width, color);
}

void ShapeList::dashedFrame(const QRectF& rect, qreal width, const QColor& color) {
    const QRectF inner = rect.adjusted(width / 2, width / 2, -width / 2, -width / 2);
    const QPointF points[] = {inner.topLeft(), inner.topRight(), inner.bottomRight(), inner.bottomLeft(),
                              inner.topLeft()};
    const qreal dash = std::max(std::min(inner.width(), inner.height()) / 7, qreal(2));
    dashedPolyline(points, width, dash, dash, color);
}

void ShapeList::hatchedDisc(QPointF centre, qreal radius, qreal width, qreal spacing, const QColor& color) {
    const qreal s = std::sqrt(0.5);
    for (int stroke = 0; (stroke + 0.5) * spacing < 2 * radius; ++stroke) {
        const qreal d = (stroke + 0.5) * spacing - radius;
        const qreal half = std::sqrt(std::max(0.0, radius * radius - d * d));
        const QPointF middle = centre + QPointF(d * s, d * s);
        line(middle + QPointF(-half * s, half * s), middle + QPointF(half * s, -half * s), width, color);
    }
}

}  // namespace raftarium::gui
