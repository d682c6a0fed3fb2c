// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Shapes to triangles. Every edge is drawn as a full part, half a pixel inside the true outline, and a strip that fades
// to nothing half a pixel outside it.
#include "gui/kit/theme/shape_list.h"

#include <QtMath>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

struct Ink {
    std::uint8_t r, g, b, a;
};

Ink premultiplied(const QColor& color, qreal coverage = 1) {
    const auto alpha = static_cast<unsigned>(std::lround(color.alpha() * std::clamp(coverage, 0.0, 1.0)));
    const auto channel = [alpha](int value) {
        return static_cast<std::uint8_t>((static_cast<unsigned>(value) * alpha + 127) / 255);
    };
    return {channel(color.red()), channel(color.green()), channel(color.blue()), static_cast<std::uint8_t>(alpha)};
}
constexpr Ink kClear{0, 0, 0, 0};

// Directions at equal angles, each turned from the one before: a sine for each vertex took longer than all else.
class Fan {
public:
    Fan(qreal fromDegrees, qreal stepDegrees)
        : m_way(polar({}, 1, fromDegrees)),
          m_cos(std::cos(qDegreesToRadians(stepDegrees))),
          m_sin(std::sin(qDegreesToRadians(stepDegrees))) {}
    QPointF next() {
        const QPointF now = m_way;
        m_way = {now.x() * m_cos - now.y() * m_sin, now.y() * m_cos + now.x() * m_sin};
        return now;
    }

private:
    QPointF m_way;
    qreal m_cos, m_sin;
};

class Builder {
public:
    Builder(Mesh& mesh, qreal pixel) : m_mesh(mesh), m_half(pixel / 2) {}

    std::uint32_t vertex(QPointF at, Ink ink) {
        MeshVertex& made = m_mesh.vertices.emplace_back();
        made = {static_cast<float>(at.x()), static_cast<float>(at.y()), ink.r, ink.g, ink.b, ink.a};
        return static_cast<std::uint32_t>(m_mesh.vertices.size() - 1);
    }
    void triangle(std::uint32_t a, std::uint32_t b, std::uint32_t c) {
        m_mesh.indices.push_back(a);
        m_mesh.indices.push_back(b);
        m_mesh.indices.push_back(c);
    }
    // Rows of `columns` vertices each, joined to strips.
    void joinRows(std::uint32_t first, std::uint32_t rows, std::uint32_t columns) {
        for (std::uint32_t row = 0; row + 1 < rows; ++row)
            for (std::uint32_t column = 0; column + 1 < columns; ++column) {
                const std::uint32_t a = first + row * columns + column;
                triangle(a, a + 1, a + columns);
                triangle(a + 1, a + columns + 1, a + columns);
            }
    }

    void disc(QPointF centre, qreal radius, const QColor& color) {
        const Ink ink = premultiplied(color);
        const int steps = stepsFor(radius, 360);
        const std::uint32_t middle = vertex(centre, ink);
        const std::uint32_t first = middle + 1;
        const qreal inside = std::max(0.0, radius - m_half);
        Fan fan(0, 360.0 / steps);
        for (int i = 0; i <= steps; ++i) {
            const QPointF way = fan.next();
            vertex(centre + way * inside, ink);
            vertex(centre + way * (radius + m_half), kClear);
        }
        for (int i = 0; i < steps; ++i) triangle(middle, first + 2 * i, first + 2 * i + 2);
        joinRows(first, static_cast<std::uint32_t>(steps + 1), 2);
    }

    void arc(QPointF centre, qreal radius, qreal width, qreal from, qreal sweep, const QColor& color) {
        const Ink ink = premultiplied(color, std::min(1.0, width / (2 * m_half)));
        const qreal inside = std::max(0.0, width / 2 - m_half);
        const int steps = stepsFor(radius, sweep);
        const auto first = static_cast<std::uint32_t>(m_mesh.vertices.size());
        Fan fan(from, sweep / steps);
        for (int i = 0; i <= steps; ++i) {
            const QPointF way = fan.next();
            vertex(centre + way * (radius - inside - 2 * m_half), kClear);
            vertex(centre + way * (radius - inside), ink);
            vertex(centre + way * (radius + inside), ink);
            vertex(centre + way * (radius + inside + 2 * m_half), kClear);
        }
        joinRows(first, static_cast<std::uint32_t>(steps + 1), 4);
    }

    void polyline(std::span<const QPointF> points, qreal width, const QColor& color, bool tapers) {
        const qreal inside = std::max(0.0, width / 2 - m_half);
        const qreal thin = std::min(1.0, width / (2 * m_half));
        const auto first = static_cast<std::uint32_t>(m_mesh.vertices.size());
        std::uint32_t rows = 0;
        const std::size_t count = points.size();
        for (std::size_t i = 0; i < count; ++i) {
            const QPointF normal = miter(points, i);
            const qreal share = tapers ? static_cast<qreal>(i) / static_cast<qreal>(count - 1) : 1;
            const Ink ink = premultiplied(color, tapers ? share * std::sqrt(share) : thin);
            const qreal reach = inside * (tapers ? 0.25 + 0.75 * share : 1);
            vertex(points[i] - normal * (reach + 2 * m_half), kClear);
            vertex(points[i] - normal * reach, ink);
            vertex(points[i] + normal * reach, ink);
            vertex(points[i] + normal * (reach + 2 * m_half), kClear);
            ++rows;
        }
        joinRows(first, rows, 4);
    }

    void convex(std::span<const QPointF> points, const QColor& color) {
        const Ink ink = premultiplied(color);
        qreal area = 0;
        for (std::size_t i = 0; i < points.size(); ++i) {
            const QPointF& a = points[i];
            const QPointF& b = points[(i + 1) % points.size()];
            area += a.x() * b.y() - b.x() * a.y();
        }
        const qreal outward = area > 0 ? 1 : -1;
        const auto count = static_cast<std::uint32_t>(points.size());
        const auto first = static_cast<std::uint32_t>(m_mesh.vertices.size());
        for (std::uint32_t i = 0; i < count; ++i) {
            const QPointF normal =
                corner(points[(i + count - 1) % count], points[i], points[(i + 1) % count]) * outward;
            vertex(points[i] - normal * m_half, ink);
            vertex(points[i] + normal * m_half, kClear);
        }
        for (std::uint32_t i = 1; i + 1 < count; ++i) triangle(first, first + 2 * i, first + 2 * i + 2);
        for (std::uint32_t i = 0; i < count; ++i) {
            const std::uint32_t a = first + 2 * i;
            const std::uint32_t b = first + 2 * ((i + 1) % count);
            triangle(a, a + 1, b);
            triangle(a + 1, b + 1, b);
        }
    }

    // Upright rectangles lie on whole pixels, so they need no fading edges.
    void rect(std::span<const QPointF> points, const QColor& color) {
        const Ink ink = premultiplied(color);
        const std::uint32_t first = vertex(points[0], ink);
        for (int i = 1; i < 4; ++i) vertex(points[static_cast<std::size_t>(i)], ink);
        triangle(first, first + 1, first + 2);
        triangle(first, first + 2, first + 3);
    }

private:
    static int stepsFor(qreal radius, qreal sweep) {
        const int whole = std::clamp(static_cast<int>(10 + radius * 0.9), 12, 72);
        return std::max(2, static_cast<int>(std::ceil(whole * sweep / 360)));
    }
    static QPointF normalOf(QPointF a, QPointF b) {
        const QPointF d = b - a;
        const qreal length = std::sqrt(QPointF::dotProduct(d, d));
        return length > 1e-4 ? QPointF(d.y() / length, -d.x() / length) : QPointF();
    }
    static QPointF corner(QPointF before, QPointF at, QPointF after) {
        const QPointF a = normalOf(before, at);
        const QPointF b = normalOf(at, after);
        const QPointF sum = a + b;
        const qreal square = QPointF::dotProduct(sum, sum);
        if (a.isNull() || b.isNull()) return sum;  // a repeated point, as at the ends of a capsule
        if (square < 0.2) return a;                // a hairpin: no endless spike
        return sum * (2 / square);
    }
    static QPointF miter(std::span<const QPointF> points, std::size_t i) {
        if (i == 0) return normalOf(points[0], points[1]);
        if (i + 1 == points.size()) return normalOf(points[i - 1], points[i]);
        return corner(points[i - 1], points[i], points[i + 1]);
    }

    Mesh& m_mesh;
    const qreal m_half;
};

}  // namespace

void ShapeList::tessellate(const Part& part, Mesh& mesh, qreal pixel) {
    mesh.vertices.clear();
    mesh.indices.clear();
    Builder builder(mesh, pixel);
    for (const Shape& shape : part.shapes) {
        if (shape.color.alpha() == 0) continue;
        const auto points = part.pointsOf(shape);
        switch (shape.kind) {
            case Kind::disc:
                builder.disc(shape.centre, shape.radius, shape.color);
                break;
            case Kind::arc:
                builder.arc(shape.centre, shape.radius, shape.width, shape.from, shape.sweep, shape.color);
                break;
            case Kind::polyline:
                builder.polyline(points, shape.width, shape.color, false);
                break;
            case Kind::trail:
                builder.polyline(points, shape.width, shape.color, true);
                break;
            case Kind::convex:
                builder.convex(points, shape.color);
                break;
            case Kind::rect:
                builder.rect(points, shape.color);
                break;
        }
    }
}

}  // namespace raftarium::gui
