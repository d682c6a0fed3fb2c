// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/glyphs/link_lane.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace raftarium::gui {

namespace {

struct Lane {
    QPointF from, unit, aside;
    qreal length;

    Lane(QPointF a, QPointF b) : from(a), length(std::max(1.0, std::hypot(b.x() - a.x(), b.y() - a.y()))) {
        unit = (b - a) / length;
        aside = {-unit.y(), unit.x()};
    }
    QPointF at(qreal along, qreal off = 0) const { return from + unit * along + aside * off; }
};

void drawBar(ShapeList& shapes, const Lane& lane, qreal along, qreal half, qreal width, const QColor& color) {
    shapes.line(lane.at(along, -half), lane.at(along, half), width, color);
}

void drawWave(ShapeList& shapes, const Lane& lane, qreal u, const QColor& color) {
    const qreal height = std::min(4.5 * u, lane.length * 0.16), period = std::min(22 * u, lane.length * 0.5);
    std::vector<QPointF> points;
    for (qreal along = 0; along < lane.length; along += period / 10)
        points.push_back(lane.at(along, height * std::sin(along / period * 2 * M_PI)));
    points.push_back(lane.at(lane.length));
    shapes.polyline(points, 1.8 * u, color);
}

void drawArrows(ShapeList& shapes, const Lane& lane, qreal u, const QColor& color) {
    shapes.line(lane.at(0), lane.at(lane.length), 1.6 * u, color);
    const int count = std::clamp(static_cast<int>(lane.length / (110 * u)), 1, 4);
    const qreal size = std::min(6 * u, lane.length * 0.2);
    for (int i = 0; i < count; ++i) {
        const qreal tip = lane.length * (i + 0.7) / count;
        const QPointF points[] = {lane.at(tip - size, -size * 0.8), lane.at(tip), lane.at(tip - size, size * 0.8)};
        shapes.polyline(points, 1.8 * u, color);
    }
}

}  // namespace

LaneKind laneKindOf(const observe::LinkFaults& faults) {
    if (faults.cut) return LaneKind::cut;
    if (faults.hold) return LaneKind::holding;
    if (faults.dropShare > 0) return LaneKind::lossy;
    if (faults.delayNs > 0 || faults.jitterNs > 0) return LaneKind::slow;
    return LaneKind::plain;
}

void drawLane(ShapeList& shapes, LaneKind kind, QPointF from, QPointF to, qreal unit, const Palette& palette) {
    const Lane lane(from, to);
    const qreal u = unit, gate = lane.length * kGateShare;
    const qreal half = std::min(12 * u, lane.length * 0.3);
    switch (kind) {
        case LaneKind::plain:
            shapes.dashedLine(from, to, 1.2 * u, 1.6, 8, palette.link);
            return;
        case LaneKind::open:
            drawArrows(shapes, lane, u, palette.dim);
            return;
        case LaneKind::cut:
            shapes.line(from, lane.at(gate), 2 * u, palette.danger);
            shapes.dashedLine(lane.at(gate), to, 1.8 * u, 2 * u, 7 * u, palette.danger);
            drawBar(shapes, lane, gate, half, 5 * u, palette.danger);
            return;
        case LaneKind::holding:
            shapes.line(from, lane.at(gate), 1.8 * u, palette.warning);
            shapes.dashedLine(lane.at(gate), to, 1.4 * u, 1.6, 8 * u, palette.warning);
            drawBar(shapes, lane, gate - 3.5 * u, half * 0.8, 3 * u, palette.warning);
            drawBar(shapes, lane, gate + 3.5 * u, half * 0.8, 3 * u, palette.warning);
            return;
        case LaneKind::lossy: {
            shapes.dashedLine(from, to, 2 * u, 9 * u, 8 * u, palette.danger);
            const qreal x = std::min(5 * u, lane.length * 0.16);
            const QPointF at = lane.at(lane.length * 0.5);
            shapes.disc(at, x * 1.7, palette.stage);
            shapes.line(at + QPointF(-x, -x), at + QPointF(x, x), 2 * u, palette.danger);
            shapes.line(at + QPointF(-x, x), at + QPointF(x, -x), 2 * u, palette.danger);
            return;
        }
        case LaneKind::slow:
            drawWave(shapes, lane, u, palette.warning);
            return;
    }
}

}  // namespace raftarium::gui
