// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A drawing as a list of simple shapes with its texts on top, remade every frame, in pixels of its item. It becomes
// either meshes of triangles with a colour per corner (edges are smoothed by a strip, one device pixel wide, that fades
// out) or, under the software renderer, a picture. It has parts, each a mesh: one that is as it was before costs
// nothing, so what moves stands apart from what does not. Angles in degrees, 0 = twelve o'clock, clockwise.
#pragma once

#include "gui/kit/theme/lettering.h"

#include <QColor>
#include <QPointF>
#include <QRectF>

#include <array>
#include <cstdint>
#include <span>
#include <vector>

class QPainter;

namespace raftarium::gui {

struct MeshVertex {
    float x, y;
    std::uint8_t r, g, b, a;  // premultiplied
};
struct Mesh {
    std::vector<MeshVertex> vertices;
    std::vector<std::uint32_t> indices;
};

class ShapeList {
public:
    enum class Kind : std::uint8_t { disc, arc, polyline, trail, convex, rect };
    struct Shape {
        Kind kind;
        QColor color;
        QPointF centre;
        qreal radius = 0, width = 0, from = 0, sweep = 0;
        std::uint32_t first = 0, count = 0;  // of the part's points
        friend bool operator==(const Shape&, const Shape&) = default;
    };
    struct Part {
        std::vector<Shape> shapes;
        std::vector<QPointF> points;
        std::span<const QPointF> pointsOf(const Shape& shape) const {
            return {points.data() + shape.first, shape.count};
        }
        bool isLike(const Part& other) const;  // draws exactly the same
    };

    ShapeList() : m_parts(1) {}
    void clear();
    bool empty() const { return size() == 0; }
    std::size_t size() const;  // of all parts
    void beginPart();          // what follows lies over all before it
    std::span<const Part> parts() const { return {m_parts.data(), m_used}; }

    void disc(QPointF centre, qreal radius, const QColor& color);
    void ring(QPointF centre, qreal radius, qreal width, const QColor& color) {
        arc(centre, radius, width, 0, 360, color);
    }
    void arc(QPointF centre, qreal radius, qreal width, qreal from, qreal sweep, const QColor& color);
    void dashedRing(QPointF centre, qreal radius, qreal width, int dashes, const QColor& color);
    void line(QPointF a, QPointF b, qreal width, const QColor& color);
    void dashedLine(QPointF a, QPointF b, qreal width, qreal dash, qreal space, const QColor& color);
    void polyline(std::span<const QPointF> points, qreal width, const QColor& color);
    void dashedPolyline(std::span<const QPointF> points, qreal width, qreal dash, qreal space, const QColor& color);
    // Thin and clear at its first point, full at its last.
    void trail(std::span<const QPointF> points, qreal width, const QColor& color);
    void convex(std::span<const QPointF> points, const QColor& color);
    void rect(const QRectF& rect, const QColor& color);
    void roundRect(const QRectF& rect, qreal radius, const QColor& color);
    void roundFrame(const QRectF& rect, qreal radius, qreal width, const QColor& color);
    void dashedFrame(const QRectF& rect, qreal width, const QColor& color);
    // Diagonal strokes inside a disc.
    void hatchedDisc(QPointF centre, qreal radius, qreal width, qreal spacing, const QColor& color);
    void text(const QRectF& box, const QString& text, const Lettering& look);
    const std::vector<LetteredText>& texts() const { return m_texts; }

    // Into an empty mesh. `pixel`: size of a device pixel.
    static void tessellate(const Part& part, Mesh& mesh, qreal pixel);
    void paint(QPainter& painter) const;

private:
    Part& part() { return m_parts[m_used - 1]; }
    void add(Kind kind, std::span<const QPointF> points, qreal width, const QColor& color);

    std::vector<Part> m_parts;  // those behind the used ones keep their memory
    std::size_t m_used = 1;
    std::vector<LetteredText> m_texts;
};

// Clockwise from the middle of the right edge's upper corner.
std::array<QPointF, 32> roundRectOutline(const QRectF& rect, qreal radius);
QPointF polar(QPointF centre, qreal radius, qreal degrees);

}  // namespace raftarium::gui
