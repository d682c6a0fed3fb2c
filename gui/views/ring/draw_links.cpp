// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The links between the nodes, by what is done to them; the walls between groups.
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/stage_frame.h"

namespace raftarium::gui {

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
            const qreal edge = layout.ringRadius + 8 * u, lane = layout.laneOffset * 1.25;
            const FlightPath forth = FlightPath::between(from, to, edge, lane),
                             back = FlightPath::between(to, from, edge, lane);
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
