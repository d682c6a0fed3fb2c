// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Messages on their way. Nothing here remembers a frame: position, trail and end follow from the times of the message
// and the playhead.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/message_marks.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/kit/glyphs/term_color.h"
#include "gui/views/ring/shown_flight.h"
#include "gui/views/ring/stage_frame.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>
#include <vector>

namespace raftarium::gui {

namespace {

using observe::Flight;
using observe::FlightEnd;
using observe::MessageKind;

constexpr std::size_t kDrawnMost = 500;
constexpr int kTrailPoints = 9;
constexpr qreal kTrailShare = 0.17;
constexpr float kPale = 0.4F;

void drawTrail(ShapeList& shapes, const FlightPath& path, qreal from, qreal to, qreal width, const QColor& color) {
    std::array<QPointF, kTrailPoints> points;
    for (int i = 0; i < kTrailPoints; ++i)
        points[static_cast<std::size_t>(i)] = path.at(from + (to - from) * i / (kTrailPoints - 1));
    shapes.trail(points, width, color);
}

// Entries ride behind the head as beads in the colour of their term; more than five become a number.
void drawBeads(ShapeList& shapes, const StageFrame& frame, const ShownFlight& shown) {
    const observe::Message& message = shown.flight->message;
    if (message.entryCount == 0) return;
    const qreal r = frame.layout->messageRadius;
    const QPointF way = shown.path.from - shown.path.to;
    const QPointF back = way / std::max(0.001, std::hypot(way.x(), way.y()));
    if (message.entryCount > 5) {
        const QPointF at = shown.at + back * (r * 2.5);
        shapes.roundRect({at.x() - r * 1.3, at.y() - r * 0.75, r * 2.6, r * 1.5}, r * 0.5,
                         termBodyColor(*frame.palette, message.lastEntryTerm));
        drawNumber(shapes, message.entryCount, at, r * 0.9, frame.palette->termText(message.lastEntryTerm));
        return;
    }
    for (std::uint32_t i = 0; i < message.entryCount; ++i) {
        const QPointF at = shown.at + back * (r * 1.55 + r * 0.78 * i);
        const observe::LogEntry* const entry =
            message.kind == MessageKind::append ? carriedEntry(*frame.state, message, message.firstEntry + i) : nullptr;
        const std::uint64_t term = entry != nullptr ? entry->term : message.lastEntryTerm;
        const QColor color = termBodyColor(*frame.palette, term), edge = frame.palette->termEdge(term);
        if (edge != color) shapes.disc(at, r * 0.42, edge);
        shapes.disc(at, edge != color ? r * 0.3 : r * 0.36, color);
    }
}

// Too quick for the eye at this speed: the way it took glows for a moment.
void drawGlow(ShapeList& shapes, const StageFrame& frame, const Flight& flight) {
    const double speed = std::min(1.0, frame.speed), glowS = 0.22 * speed;
    const double tookS = static_cast<double>(flight.endNs - std::max(flight.sentNs, flight.heldNs)) / 1e9;
    const double sinceS = static_cast<double>(frame.now - flight.endNs) / 1e9;
    const bool matters =
        changesSomething(flight.message) || frame.focus == MessageFocus::all || frame.servesRead(flight.message);
    if (frame.reducedMotion || !matters || sinceS > glowS || (tookS > 0.1 * speed && flight.heldNs == 0)) return;
    const auto path = flightPathOf(frame, flight.message);
    if (!path) return;
    const GlyphLook look = glyphLook(flight.message.kind, *frame.palette);
    drawTrail(shapes, *path, 0, 1, frame.layout->messageRadius * 0.5 * look.scale,
              withAlpha(look.body, static_cast<float>(0.8 * (1 - sinceS / glowS))));
}

void drawEnding(ShapeList& shapes, const StageFrame& frame, const ShownFlight& shown) {
    const qreal share = shown.lingerS > 0 ? shown.instant.ending / shown.lingerS : 1;
    const auto strength = static_cast<float>(std::clamp((1 - share) * 2.5, 0.0, 1.0));
    const qreal r = frame.layout->messageRadius;
    if (shown.instant.lost)
        drawLostMark(shapes, shown.flight->message.kind, shown.at, r, *frame.palette, std::min(1.0, share * 6),
                     strength);
    else
        drawUnknownMark(shapes, shown.at, r * 0.9, *frame.palette, strength);
}

// Says what it carries. One that waits is outlined alone.
void drawCapsule(ShapeList& shapes, const StageFrame& frame, const ShownFlight& shown) {
    const Palette& p = *frame.palette;
    const observe::Message& message = shown.flight->message;
    const observe::LogEntry* const write = carriedWrite(*frame.state, message);
    const std::uint64_t term = write != nullptr ? write->term : message.lastEntryTerm;
    const bool waits = shown.instant.held || shown.instant.waiting;
    const QSizeF size = capsuleSize(*frame.layout, shown.label, waits);
    const qreal high = size.height();
    const QRectF place = centeredRect(shown.at, size.width(), high);
    if (!waits && !frame.reducedMotion)
        drawTrail(shapes, shown.path, std::max(0.0, shown.instant.share - 1.6 * kTrailShare), shown.instant.share,
                  high * 0.7, withAlpha(p.termEdge(term), 0.4F));
    shapes.roundRect(place, high / 2, waits ? p.stage : termBodyColor(p, term));
    shapes.roundFrame(place, high / 2, 2 * frame.layout->unit, waits ? p.stoppedEdge : p.termEdge(term));
    if (const qreal gap = 4 * frame.layout->unit; frame.selectedMessage == message.key)
        shapes.roundFrame(place.adjusted(-gap, -gap, gap, gap), high / 2 + gap, gap / 2, p.accent);
    shapes.text(place.adjusted(high * 0.25, 0, -high * 0.25, 0), shown.label,
                {.color = waits ? p.text : p.termText(term),
                 .pixels = capsuleTextPixels(*frame.layout),
                 .weight = QFont::DemiBold});
}

void drawOne(ShapeList& shapes, const StageFrame& frame, const Flight& flight) {
    const auto shown = shownFlight(frame, flight);
    if (!shown) return;
    if (shown->instant.ending >= 0) {
        drawEnding(shapes, frame, *shown);
        return;
    }
    if (!shown->label.isEmpty()) {
        drawCapsule(shapes, frame, *shown);
        return;
    }
    const qreal r = frame.layout->messageRadius;
    const GlyphLook look = glyphLook(flight.message.kind, *frame.palette);
    const QColor body = withAlpha(look.body, shown->pale ? kPale : 1.0F);
    if (!frame.reducedMotion && !shown->instant.held && !shown->pale && look.scale >= 0.7)
        drawTrail(shapes, shown->path, std::max(0.0, shown->instant.share - kTrailShare), shown->instant.share,
                  r * 0.7 * look.scale, withAlpha(body, 0.55F));
    drawBeads(shapes, frame, *shown);
    if (flight.duplicated && !shown->instant.held) {  // its copy follows it
        const QPointF behind = shown->path.at(shown->instant.share - 0.07);
        drawGlyph(shapes, flight.message.kind, behind, r * 0.8, *frame.palette, body);
    }
    drawGlyph(shapes, flight.message.kind, shown->at, r, *frame.palette, body);
    if (frame.servesRead(flight.message)) drawReadMark(shapes, shown->at, r, *frame.palette);
    if (shown->instant.held && !frame.looks.sheet) drawHeldMark(shapes, shown->at, r, *frame.palette);
    if (shown->instant.waiting) shapes.dashedRing(shown->at, r * look.scale + 4, 1.4, 10, frame.palette->dim);
    if (frame.selectedMessage == flight.message.key)
        shapes.ring(shown->at, r * 1.9, 2 * frame.layout->unit, frame.palette->accent);
}

// A store on its way: how much of it is there, as an arc around its sign and in a number. Its message may not have been
// reported.
void drawTransfer(ShapeList& shapes, const StageFrame& frame, const observe::Transfer& transfer) {
    const int from = frame.placeOf(transfer.from), to = frame.placeOf(transfer.to);
    if (from < 0 || to < 0 || from == to) return;
    const StageLayout& layout = *frame.layout;
    const QPointF a = layout.places[static_cast<std::size_t>(from)].centre,
                  b = layout.places[static_cast<std::size_t>(to)].centre;
    const qreal u = layout.unit, r = layout.messageRadius * 1.35;
    const FlightPath path = FlightPath::between(a, b, layout.ringRadius + r, layout.laneOffset);
    const Palette& p = *frame.palette;
    const QPointF at = path.at(transfer.share());
    shapes.line(path.from, path.to, 4 * u, withAlpha(p.snapshot, 0.25F));
    shapes.line(path.from, at, 4 * u, p.snapshot);
    shapes.disc(at, r * 1.55, p.stage);
    drawGlyph(shapes, MessageKind::snapshot, at, r * 0.8, p, p.snapshot);
    shapes.ring(at, r * 1.4, 3 * u, p.ringTrack);
    shapes.arc(at, r * 1.4, 3 * u, 0, 360 * transfer.share(), p.snapshot);
    if (transfer.totalBytes == 0 && runsEtcd(frame.state->node(transfer.from))) return;  // its progress is unknown
    const int percent = static_cast<int>(100 * transfer.share());
    const QSizeF box(frame.bodySize * 3.4, frame.bodySize * 1.3);
    // On the side of its lane, away from the other direction's.
    const QPointF way = (b - a) / std::max(1.0, std::hypot(b.x() - a.x(), b.y() - a.y()));
    const QPointF aside = QPointF(-way.y(), way.x()) * (r * 1.6 + box.width() * 0.45);
    QPointF corner = at + aside - QPointF(box.width(), box.height()) / 2;
    if (std::ranges::any_of(layout.places, [&](const NodePlace& node) { return node.words.intersects({corner, box}); }))
        corner -= 2 * aside;
    shapes.roundRect({corner, box}, 5 * u, p.stage);
    shapes.text({corner, box}, QStringLiteral("%1 %").arg(percent),
                {.color = p.text, .pixels = frame.bodySize, .weight = QFont::DemiBold});
}

// Hundreds may have taken the same way a moment ago: the latest of each kind glows for all.
using Ways = std::map<std::tuple<observe::NodeId, observe::NodeId, MessageKind, bool>, const Flight*>;

}  // namespace

std::vector<QRectF> transferPlaces(const StageFrame& frame) {
    std::vector<QRectF> places;
    const StageLayout& layout = *frame.layout;
    const auto around = [&places](QPointF at, qreal reach) {
        places.emplace_back(at.x() - reach, at.y() - reach, 2 * reach, 2 * reach);
    };
    for (const observe::Transfer& transfer : frame.transfers) {
        const int from = frame.placeOf(transfer.from), to = frame.placeOf(transfer.to);
        if (from < 0 || to < 0 || from == to) continue;
        const FlightPath path = FlightPath::between(layout.places[static_cast<std::size_t>(from)].centre,
                                                    layout.places[static_cast<std::size_t>(to)].centre,
                                                    layout.ringRadius, layout.laneOffset);
        around(path.at(transfer.share()), layout.messageRadius * 2 + frame.bodySize * 3.4);
        constexpr int kPieces = 16;  // of the line
        for (int piece = 0; piece <= kPieces; ++piece) around(path.at(piece / double{kPieces}), layout.messageRadius);
    }
    return places;
}

void drawFlights(ShapeList& shapes, const StageFrame& frame) {
    Ways ways;
    std::vector<const Flight*> light, heavy;
    for (const Flight& flight : frame.flights) {
        if (flight.end == FlightEnd::received && flight.endNs <= frame.now) {
            const observe::Message& message = flight.message;
            const Flight*& latest = ways[{message.from, message.to, message.kind, message.entryCount > 0}];
            if (!latest || latest->endNs < flight.endNs) latest = &flight;
        } else if (!frame.transferOf(flight.message)) {
            const bool matters = changesSomething(flight.message) && flight.message.kind != MessageKind::appendAck;
            (matters ? heavy : light).push_back(&flight);
        }
    }
    for (const auto& [way, flight] : ways) drawGlow(shapes, frame, *flight);
    for (const observe::Transfer& transfer : frame.transfers) drawTransfer(shapes, frame, transfer);
    std::size_t drawn = 0;
    // What carries little is drawn first, so that votes and entries lie on top.
    for (const auto* some : {&light, &heavy})
        for (const Flight* flight : *some)
            if (++drawn <= kDrawnMost) drawOne(shapes, frame, *flight);
}

}  // namespace raftarium::gui
