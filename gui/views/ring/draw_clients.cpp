// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/draw_clients.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/watch_glyphs.h"
#include "gui/views/ring/flight_path.h"

#include <cmath>

namespace raftarium::gui {
namespace client_cards {

constexpr qreal kSidePadding = 0.5, kGap = 0.3, kMinWidth = 12, kMaxBriefWidth = 17, kMaxWidth = 24;

qreal emWidth(const QString& text, int weight = QFont::Normal) {
    return textWidth(text, {.color = {}, .pixels = 100, .weight = weight}) / 100;
}

void drawLine(ShapeList& shapes, const StageFrame& frame, const ShownClient& client, std::vector<QPointF> line) {
    const qreal u = frame.layout->unit;
    const QColor ink = toneColor(client.outcome.tone, *frame.palette);
    line.back() = FlightPath::between(line.back(), line[line.size() - 2], frame.layout->ringRadius, 0).from;
    if (client.status.phase == observe::ClientPhase::answered)
        shapes.polyline(line, 2 * u, ink);
    else
        shapes.dashedPolyline(line, 2 * u, 5 * u, 4 * u, ink);
    if (client.travel >= 1) return;
    if (client.status.phase != observe::ClientPhase::waiting) std::reverse(line.begin(), line.end());
    const QPointF tip = drawArrow(shapes, line, 3 * u, ink, client.travel);
    if (client.status.verb == observe::ClientVerb::watch && client.status.count > 0)
        drawEventDiamond(shapes, tip, 7 * u, *frame.palette);
}

void drawCard(ShapeList& shapes, const StageFrame& frame, const ShownClient& client, const ClientPlace& place) {
    const Palette& palette = *frame.palette;
    const qreal em = std::floor(place.scale * frame.layout->text);
    const QColor ink = toneColor(client.outcome.tone, palette);
    const bool waiting = client.outcome.tone == ClientTone::waiting;
    drawBox(shapes, place.card,
            {palette.stage, ink, 1.6 * place.scale * frame.layout->unit,
             place.detail == CardDetail::token ? place.card.height() / 2 : 0.45 * em, waiting});
    if (place.detail == CardDetail::icon)
        return drawClientIcon(shapes, client, place.card.center(), kCardIcon * em / 2, palette);

    const QRectF inner = place.card.adjusted(kSidePadding * em, kCardPadding * em, -kSidePadding * em, 0);
    const auto write = [&](int row, qreal indent, const QString& text, const QColor& color, int weight) {
        const QRectF box(inner.x() + indent * em, inner.y() + row * kCardLine * em, inner.width() - indent * em,
                         kCardLine * em);
        const Lettering look{.color = color, .pixels = static_cast<int>(em), .weight = weight, .across = Qt::AlignLeft};
        if (!text.isEmpty() && box.width() > em)
            shapes.text(box, elidedLabel(text.toStdString(), look, box.width() + 1), look);
    };
    drawClientIcon(shapes, client, inner.topLeft() + QPointF(kCardIcon, kCardLine) * em / 2, 0.45 * kCardIcon * em,
                   palette);
    write(0, kCardIcon + kGap, client.name, palette.text, QFont::Bold);
    if (place.detail == CardDetail::token) return;
    write(0, kCardIcon + 2 * kGap + emWidth(client.name, QFont::Bold), client.request, palette.text, QFont::Normal);
    write(1, 0, client.outcome.text, waiting ? palette.text : ink, QFont::Bold);
    // A long line is hard to follow from the back row, so the node is named too.
    if (client.status.node != 0) {
        const QString node = QString::fromStdString("→ " + frame.state->nameOf(client.status.node));
        const qreal indent = inner.width() / em - emWidth(node);
        if (indent > emWidth(client.outcome.text, QFont::Bold) + kGap)
            write(1, indent, node, palette.dim, QFont::Normal);
    }
    if (place.detail == CardDetail::full)
        write(2, 0, client.outcome.detail, waiting ? palette.text : palette.dim, QFont::Normal);
}

}  // namespace client_cards

ClientNeeds measureClient(const ShownClient& client) {
    using client_cards::emWidth;
    const qreal heading =
        kCardIcon + 2 * client_cards::kGap + emWidth(client.name, QFont::Bold) + emWidth(client.request);
    const auto padded = [](qreal width) {
        return std::min(std::ceil(width + 2 * client_cards::kSidePadding), client_cards::kMaxWidth);
    };
    ClientNeeds needs;
    needs.tokenWidth =
        kCardIcon + emWidth(client.name, QFont::Bold) + 2 * (client_cards::kGap + client_cards::kSidePadding);
    needs.briefWidth = padded(std::max(heading, emWidth(client.outcome.text, QFont::Bold)));
    needs.fullWidth = std::max({needs.briefWidth, padded(emWidth(client.outcome.detail)), client_cards::kMinWidth});
    needs.briefWidth = std::min(needs.briefWidth, client_cards::kMaxBriefWidth);
    return needs;
}

void drawClients(ShapeList& shapes, const StageFrame& frame) {
    const std::vector<ClientPlace>& places = frame.layout->clients;
    for (std::size_t i = 0; i < places.size(); ++i)
        for (const observe::NodeId id : frame.clients[i].nodes) {
            const int node = frame.placeOf(id);
            if (node < 0 || places[i].card.isNull()) continue;
            std::vector<QPointF> line = places[i].line;
            if (id != frame.clients[i].nodes.front()) line.resize(2);
            line.back() = frame.layout->places[static_cast<std::size_t>(node)].centre;
            client_cards::drawLine(shapes, frame, frame.clients[i], std::move(line));
        }
    for (std::size_t i = 0; i < places.size(); ++i)
        if (!places[i].card.isNull()) client_cards::drawCard(shapes, frame, frame.clients[i], places[i]);
}

void drawClientIcon(ShapeList& shapes, const ShownClient& client, QPointF center, qreal radius,
                    const Palette& palette) {
    if (client.status.verb == observe::ClientVerb::watch) return drawEyeBadge(shapes, center, radius, false, palette);
    drawPerson(shapes, center, radius, toneColor(client.outcome.tone, palette));
}

QColor toneColor(ClientTone tone, const Palette& palette) {
    return tone == ClientTone::bad ? palette.danger : tone == ClientTone::doubtful ? palette.warning : palette.client;
}

void drawPerson(ShapeList& shapes, QPointF center, qreal radius, const QColor& ink) {
    shapes.disc(center - QPointF(0, 0.42 * radius), 0.4 * radius, ink);  // a head and shoulders
    shapes.arc(center + QPointF(0, 0.85 * radius), 0.38 * radius, 0.76 * radius, -90, 180, ink);
}

}  // namespace raftarium::gui
