// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Nodes: the body says the term, the outline the role, the ring the time left before an election.
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/ring_labels.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::NodeState;
using observe::Role;

void drawDeadline(ShapeList& shapes, const StageFrame& frame, const NodeState& node, QPointF centre) {
    if (node.deadline.deadlineNs == 0 || node.deadline.timeoutNs <= 0) return;
    const Palette& p = *frame.palette;
    const qreal u = frame.layout->unit;
    const qreal share = timerShare(node, frame.now);
    // A new draw is a longer or shorter time, not just a fresh start: the ring swells for a moment.
    const double sinceS = static_cast<double>(frame.now - node.deadlineSetNs) / 1e9;
    const double swellS = 0.35 * frame.speed;
    const bool fresh = node.deadline.redrawn && sinceS >= 0 && sinceS < swellS && !frame.reducedMotion;
    const qreal width = 3.4 * u + (fresh ? 2.6 * u * (1 - sinceS / swellS) : 0);
    shapes.arc(centre, frame.layout->ringRadius, width, 360 * (1 - share), 360 * share,
               share < 0.15 ? p.warning : p.ring);
}

// What the store of this member says. One that has just changed stands on a plate.
void drawValue(ShapeList& shapes, const StageFrame& frame, std::size_t place, const NodeState& node) {
    const QString said = valueOf(node.log);
    if (said.isEmpty() || isDown(&node) || !node.known || !discHasRoomForValue(*frame.layout)) return;
    const Palette& p = *frame.palette;
    const qreal r = frame.layout->discRadius;
    const QRectF plate(frame.layout->places[place].centre - QPointF(r * 0.79, r * 0.25), QSizeF(r * 1.58, r * 0.64));
    const bool fresh = frame.fresh.contains(node.id);
    if (fresh) {
        shapes.roundRect(plate, r * 0.1, QColor(Qt::white));
        shapes.roundFrame(plate, r * 0.1, 1.6 * frame.layout->unit, p.termEdge(node.term));
    }
    const QColor ink = node.role == Role::learner ? p.text : p.termText(node.term);
    const qsizetype equals = said.indexOf(QLatin1String(" = "));
    const QString valueOnly = equals < 0 ? said : said.mid(equals + 3);
    drawFirstFittingText(shapes, plate, {said, valueOnly, QStringLiteral("…")},
                         {.color = fresh ? QColor(0x10, 0x18, 0x18) : ink,
                          .pixels = std::max(frame.bodySize, static_cast<int>(r * 0.5)),
                          .weight = QFont::Bold},
                         frame.bodySize);
}

}  // namespace

void drawNodes(ShapeList& shapes, const StageFrame& frame) {
    const qreal u = frame.layout->unit, ring = frame.layout->ringRadius;
    for (const Glide::Leaving& one : frame.leaving) {
        const qreal disc = frame.layout->discRadius * one.size;
        shapes.disc(one.centre, disc, withAlpha(frame.palette->stopped, static_cast<float>(one.size)));
        shapes.ring(one.centre, disc, 1.6 * u, withAlpha(frame.palette->stoppedEdge, static_cast<float>(one.size)));
        const int letters = static_cast<int>(disc * 0.5);
        if (letters < 8) continue;
        shapes.text({one.centre.x() - disc, one.centre.y() - disc, 2 * disc, 2 * disc},
                    QString::fromStdString(frame.state->nameOf(one.id)),
                    {.color = frame.palette->text, .pixels = letters, .weight = QFont::Bold});
    }
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const QPointF centre = frame.layout->places[place].centre;
        const int number = static_cast<int>(place);
        shapes.disc(centre, ring + 3 * u, frame.palette->stage);
        if (number == frame.selected || number == frame.hovered)
            shapes.ring(centre, ring + 6.5 * u, (number == frame.selected ? 1.8 : 1.0) * u,
                        withAlpha(frame.palette->accent, number == frame.selected ? 0.95F : 0.6F));
        const DiscSize size{frame.layout->discRadius, ring, u, true};
        if (isNamedLeader(node, *frame.state)) drawLeaderMark(shapes, frame.state->term, centre, size, *frame.palette);
        drawNodeDisc(shapes, node, centre, size, *frame.palette);
        if (hasDeadline(node) && !frame.looks.quiet) shapes.ring(centre, ring, 3.4 * u, frame.palette->ringTrack);
        if (node && frame.looks.discValue) drawValue(shapes, frame, place, *node);
    }
}

// One full store is enough for every member that knows of it to refuse writes.
void drawAlarms(ShapeList& shapes, const StageFrame& frame) {
    for (std::size_t place = 0; place < frame.ids.size(); ++place)
        if (const NodeState* node = frame.node(place); !isDown(node) && !node->alarms.empty())
            drawAlarm(shapes, frame.layout->places[place].centre,
                      {frame.layout->discRadius, frame.layout->ringRadius, frame.layout->unit, true}, *frame.palette);
}

void drawDeadlines(ShapeList& shapes, const StageFrame& frame) {
    if (frame.looks.quiet) return;
    for (std::size_t place = 0; place < frame.ids.size(); ++place)
        if (const NodeState* node = frame.node(place); hasDeadline(node))
            drawDeadline(shapes, frame, *node, frame.layout->places[place].centre);
}

}  // namespace raftarium::gui
