// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/draw_clients.h"

#include "gui/kit/canvas/card_layout.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/watch_glyphs.h"
#include "gui/views/ring/flight_path.h"

#include <cmath>

namespace raftarium::gui {
namespace client_cards {

constexpr qreal kMinWidth = 12, kMaxBriefWidth = 17, kMaxWidth = 24;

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
    Card card = clientCard(client, place.detail);
    // A long line is hard to follow from the back row, so the node is named too.
    if (!card.lines.empty() && client.status.node != 0)
        card.lines.front().note = QString::fromStdString("→ " + frame.state->nameOf(client.status.node));
    const auto pixels = static_cast<int>(place.scale * frame.layout->text);
    CardLayout(std::move(card), pixels, place.card.width(), CardLayout::Overflow::elide)
        .draw(*frame.palette, place.card, shapes);
}

}  // namespace client_cards

Card clientCard(const ShownClient& client, CardDetail detail) {
    using Style = CardLine::Style;
    const bool isWaiting = client.outcome.tone == Tone::neutral;
    Card card{.icon = client.status.verb == observe::ClientVerb::watch ? Card::Icon::watcher : Card::Icon::person,
              .title = detail == CardDetail::icon ? QString() : client.name,
              .tone = isWaiting ? Tone::good : client.outcome.tone,
              .isPending = isWaiting};
    if (detail > CardDetail::brief) return card;
    card.subtitle = client.request;
    card.lines.push_back({.text = client.outcome.text, .style = Style::strong});
    if (detail == CardDetail::full)
        card.lines.push_back({.text = client.outcome.detail, .style = isWaiting ? Style::plain : Style::dim});
    return card;
}

ClientNeeds measureClient(const ShownClient& client) {
    using namespace client_cards;
    const auto widthOf = [&client](CardDetail detail) {
        return CardLayout::sizeInEm(clientCard(client, detail)).width();
    };
    ClientNeeds needs;
    needs.tokenWidth = widthOf(CardDetail::token) + 0.1;
    needs.briefWidth = std::min(std::ceil(widthOf(CardDetail::brief)), kMaxBriefWidth);
    needs.fullWidth = std::clamp(std::ceil(widthOf(CardDetail::full)), kMinWidth, kMaxWidth);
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

}  // namespace raftarium::gui
