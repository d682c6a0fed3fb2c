// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The links between the nodes, by what is done to them; the walls between groups.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/stage_frame.h"

namespace raftarium::gui {

namespace {

std::array<FlightPath, 2> lanesOf(const StageLayout& layout, const StageLink& link) {
    const QPointF from = layout.places[link.a].centre, to = layout.places[link.b].centre;
    const qreal edge = layout.ringRadius + 8 * layout.unit, lane = layout.laneOffset * 1.25;
    return {FlightPath::between(from, to, edge, lane), FlightPath::between(to, from, edge, lane)};
}

}  // namespace

std::vector<QRectF> gatePlaces(const StageFrame& frame, const StageLink& link) {
    const qreal side = 24 * frame.layout->unit;
    std::vector<QRectF> places;
    for (const FlightPath& lane : lanesOf(*frame.layout, link))
        places.push_back(centeredRect(lane.from + (lane.to - lane.from) * kGateShare, side, side));
    return places;
}

void drawLinks(ShapeList& shapes, const StageFrame& frame) {
    const Palette& p = *frame.palette;
    const StageLayout& layout = *frame.layout;
    const qreal u = layout.unit;
    const int leader = frame.placeOf(frame.state->leader);
    for (const StageLink& link : frame.links) {
        const QPointF from = layout.places[link.a].centre, to = layout.places[link.b].centre;
        if (frame.hoveredLink == std::pair(static_cast<int>(link.a), static_cast<int>(link.b)))
            shapes.line(from, to, 7 * u, withAlpha(p.accent, 0.35F));
        if (link.forth == LaneKind::cut && link.back == LaneKind::cut && !frame.walls.empty()) {
            shapes.dashedLine(from, to, u, 3, 7, withAlpha(p.danger, 0.35F));  // the wall says it
            continue;
        }
        if (!link.isPlain()) {
            const auto [forth, back] = lanesOf(layout, link);
            drawLane(shapes, link.forth, forth.from, forth.to, u, p);
            drawLane(shapes, link.back, back.from, back.to, u, p);
            continue;
        }
        const bool led =
            leader >= 0 && (link.a == static_cast<std::size_t>(leader) || link.b == static_cast<std::size_t>(leader));
        if (led)
            shapes.line(from, to, 1.2 * u, p.link);
        else
            shapes.dashedLine(from, to, 1.2 * u, 1.6, 8, p.link);
    }
}

void drawWalls(ShapeList& shapes, const StageFrame& frame) {
    const qreal u = frame.layout->unit;
    for (const auto& wall : frame.walls) {
        shapes.polyline(wall, 10 * u, withAlpha(frame.palette->danger, 0.24F));
        shapes.dashedPolyline(wall, 2.6 * u, 9 * u, 7 * u, frame.palette->danger);
    }
}

}  // namespace raftarium::gui
