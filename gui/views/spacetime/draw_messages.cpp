// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Messages between the lanes, and what passes between clients and members.
#include "gui/kit/glyphs/message_marks.h"
#include "gui/views/spacetime/diagram_text.h"
#include "gui/views/spacetime/draw_parts.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::Flight;
using observe::FlightEnd;
using observe::MessageKind;

constexpr std::size_t kDiagramGlyphsMax = 320;  // more would hide each other

void drawDiagramArrow(ShapeList& shapes, QPointF from, QPointF to, qreal width, qreal unit, const QColor& color) {
    const QPointF way = to - from;
    const qreal length = std::hypot(way.x(), way.y());
    if (length < 2) return;
    const QPointF ahead = way / length, aside(-ahead.y(), ahead.x());
    const qreal head = (6 + 1.6 * width) * unit;
    const QPointF tip = to - ahead * 3 * unit, neck = tip - ahead * head;
    shapes.line(from, neck, width, color);
    const QPointF points[] = {tip, neck + aside * head * 0.42, neck - aside * head * 0.42};
    shapes.convex(points, color);
}

// Between two lanes, near the middle of the way: a glyph on a lane would seem to belong to its member.
qreal glyphShare(int lanesApart) {
    const int apart = std::max(1, std::abs(lanesApart));
    return (apart / 2 + 0.5) / apart - (apart % 2 == 0 ? 1.0 / apart : 0);
}

bool isHeartbeatTraffic(MessageKind kind) {
    return kind == MessageKind::heartbeat || kind == MessageKind::heartbeatAck;
}

}  // namespace

void drawFlights(ShapeList& shapes, const SpaceTimeFrame& frame, SpaceTimeDrawing& out, bool lit) {
    const SpaceTimeLayout& layout = frame.layout;
    const Palette& p = frame.palette;
    const bool glyphs = frame.scene.flights.size() <= kDiagramGlyphsMax;
    for (const Flight& flight : frame.scene.flights) {
        const observe::Message& message = flight.message;
        const auto from = layout.laneOf.find(message.from), to = layout.laneOf.find(message.to);
        if (from == layout.laneOf.end() || to == layout.laneOf.end()) continue;
        const bool chosen = frame.causality.messages.count(message.key) != 0;
        if (chosen != lit) continue;
        const bool pale = !lit && (!frame.causality.empty() || isHeartbeatTraffic(message.kind));
        const float strength = pale ? (frame.palette.stage.lightnessF() > 0.5 ? 0.42F : 0.32F) : 1.0F;
        const observe::TimeNs endNs = flight.endNs != 0 ? flight.endNs : frame.edgeNs;
        const QPointF a(frame.x(flight.sentNs), layout.y(from->second));
        QPointF b(frame.x(endNs), layout.y(to->second));
        if (std::max(a.x(), b.x()) < layout.left || std::min(a.x(), b.x()) > layout.width) continue;
        const GlyphLook look = glyphLook(message.kind, p);
        const qreal width = (lit ? 2.6 : glyphs ? 1.6 : 1.1) * layout.unit;
        const qreal share = glyphShare(to->second - from->second);
        const qreal radius = 8.5 * layout.unit;
        const bool lost = flight.end == FlightEnd::dropped;
        // Lost at its sender, it never got to the other lane; the time it took is not known then.
        if (lost && !flight.droppedAtReceiver)
            b = QPointF(std::max(b.x(), a.x()) + 14 * layout.unit, a.y() + (b.y() - a.y()) * share);
        const QPointF middle = lost ? b : a + (b - a) * share;
        const QColor color = withAlpha(lost ? p.danger : look.body, strength);
        if (lost || flight.end == FlightEnd::unknown)
            shapes.dashedLine(a, b, width, 6 * layout.unit, 5 * layout.unit, color);
        else
            drawDiagramArrow(shapes, a, b, width, layout.unit, color);
        out.targets.push_back({a, b, message.key, flight.sentNs, &flight, middle});
        if (!glyphs && !lit && !lost) continue;
        if (lost)
            drawLostMark(shapes, message.kind, middle, radius, p, 1, strength);
        else if (flight.end == FlightEnd::unknown)
            drawUnknownMark(shapes, middle, radius, p, strength);
        else
            drawGlyph(shapes, message.kind, middle, radius * (lit ? 1.15 : 1), p, color);
        if (flight.held) drawHeldMark(shapes, middle, radius, p);
    }
}

void drawClients(ShapeList& shapes, const SpaceTimeFrame& frame, SpaceTimeDrawing& out, TextRoom& room) {
    const SpaceTimeLayout& layout = frame.layout;
    const Palette& p = frame.palette;
    for (const DiagramScene::Client& one : frame.scene.clients) {
        const auto lane = layout.laneOf.find(one.node);
        const qreal x = frame.x(one.atNs);
        if (lane == layout.laneOf.end() || x < layout.left || x > layout.width) continue;
        const bool lit = frame.causality.events.count(one.ref) != 0;
        const float strength = lit || frame.causality.empty() ? 1.0F : 0.3F;
        const QPointF node(x, layout.y(lane->second));
        const QPointF client(x, one.way == DiagramScene::Way::seen ? layout.watchersY() : layout.writersY());
        const QColor color = withAlpha(one.way == DiagramScene::Way::failure ? p.danger : p.client, strength);
        const bool inward = one.way == DiagramScene::Way::call;
        drawDiagramArrow(shapes, inward ? client : node, inward ? node : client, (lit ? 2.6 : 1.6) * layout.unit,
                         layout.unit, color);
        shapes.disc(client, (lit ? 4.5 : 3.2) * layout.unit, color);
        out.targets.push_back({client, node, one.ref, one.atNs, &one, client});
        const qreal above = one.way == DiagramScene::Way::seen ? 15 : -15;
        const auto tone = one.way == DiagramScene::Way::failure ? PictureWord::Warning
                          : lit                                 ? PictureWord::Strong
                                                                : PictureWord::Quiet;
        if (strength == 1.0F) room.add({x, client.y() + above * layout.unit, diagramLabel(one), tone});
    }
}

}  // namespace raftarium::gui
