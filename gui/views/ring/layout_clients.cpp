// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/layout_clients.h"

#include "gui/kit/canvas/card_placement.h"
#include "gui/kit/theme/distance.h"
#include "gui/kit/theme/shape_list.h"
#include "gui/views/ring/layout_plan.h"
#include "gui/views/ring/layout_search.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace layout_clients {

// Costs are lengths of line, in multiples of the text size.
constexpr qreal kBendCost = 3, kOverTextCost = 35, kOverNodeCost = 90, kLostDetailCost = 200;
constexpr qreal kThroughRingCost = 60;  // there, a line would seem to cross a partition
constexpr qreal kNoPlaceCost = 5000;

qreal lengthOf(QPointF way) { return std::hypot(way.x(), way.y()); }

QSizeF cardSize(const ClientNeeds& client, CardDetail detail) {
    if (detail == CardDetail::icon) return {kCardIcon + 2 * kCardPadding, kCardIcon + 2 * kCardPadding};
    if (detail == CardDetail::token) return {client.tokenWidth, kCardLine + 2 * kCardPadding};
    const bool full = detail == CardDetail::full;
    return {full ? client.fullWidth : client.briefWidth, (full ? 3 : 2) * kCardLine + 2 * kCardPadding};
}

// CardSearch finds the place for one more card.
class CardSearch {
public:
    CardSearch(const StageLayout& layout, std::size_t place)
        : m_layout(layout), m_node(layout.places[place].centre), m_em(layout.text), m_taken(layout.taken()) {
        // The square around a node wastes its corners, so its circle and its crown are tested instead.
        for (const NodePlace& node : layout.places) {
            std::erase_if(m_taken,
                          [&node](const QRectF& area) { return area.isEmpty() || area.contains(node.centre); });
            m_ring << node.centre;
            const qreal half = layout.discRadius / 2;
            m_taken.emplace_back(node.centre - QPointF(half, layout.ringRadius + half), QSizeF(2 * half, half));
        }
        for (const qreal reach : {0.7, 1.6, 3.5})
            for (int degrees = 0; degrees < 360; degrees += 15) {
                const QPointF bend = polar(m_node, layout.ringRadius + reach * m_em, degrees);
                if (QRectF({0, 0}, layout.size).contains(bend))
                    m_bends.emplace_back(bend, kBendCost + lineCost(bend, m_node));
            }
    }

    // Returns the cost of the best place, or kNoPlaceCost.
    qreal find(const QSizeF& size, ClientPlace& best) const {
        qreal bestCost = kNoPlaceCost;
        const qreal edge = 0.4 * m_em;
        const QRectF area = QRectF({0, 0}, m_layout.size).adjusted(edge, edge, -edge, -edge);
        cheapestPlace(area, size, 0.5 * m_em, m_node, [&](const QRectF& card, qreal) {
            if (!isFree(card)) return kUnusablePlace;
            const QRectF inner = card.adjusted(m_em / 3, m_em / 3, -m_em / 3, -m_em / 3);
            const auto consider = [&](QPointF bend, qreal restCost) {
                const QPointF start = nearestPointIn(inner, bend);
                if (restCost + lengthOf(bend - start) / m_em >= bestCost) return;
                if (bend != m_node && distanceToLine(m_node, start, bend) < m_layout.ringRadius + m_em / 3) return;
                const qreal cost = restCost + lineCost(start, bend);
                if (cost >= bestCost) return;
                bestCost = cost;
                best.card = card;
                best.line = bend == m_node ? std::vector{start, m_node} : std::vector{start, bend, m_node};
            };
            consider(m_node, 0);
            for (const auto& [bend, cost] : m_bends) consider(bend, cost);
            return best.card == card ? bestCost * m_em : kUnusablePlace;
        });
        return bestCost;
    }

private:
    bool isFree(const QRectF& card) const {
        const qreal gap = 0.25 * m_em, lane = m_layout.laneOffset + m_layout.messageRadius;
        const QRectF roomy = card.adjusted(-gap, -gap, gap, gap);
        if (std::any_of(m_taken.begin(), m_taken.end(), [&](const QRectF& area) { return area.intersects(roomy); }))
            return false;
        for (const NodePlace& node : m_layout.places)
            if (discTouches(node.centre, m_layout.ringRadius + (node.centre == m_node ? 1.5 : 0.6) * m_em, card))
                return false;
        for (const ClientPlace& other : m_layout.clients)
            for (std::size_t i = 1; i < other.line.size(); ++i)
                if (touches(other.line[i - 1], other.line[i], roomy)) return false;
        for (std::size_t a = 0; a < m_layout.places.size(); ++a)
            for (std::size_t b = 0; b < a; ++b)
                if (touches(m_layout.places[a].centre, m_layout.places[b].centre,
                            card.adjusted(-lane, -lane, lane, lane)))
                    return false;
        return !m_ring.containsPoint(card.center(), Qt::OddEvenFill);
    }

    qreal lineCost(QPointF from, QPointF to) const {
        qreal cost = lengthOf(to - from) / m_em;
        for (const QRectF& area : m_taken)
            if (touches(from, to, area)) cost += kOverTextCost;
        for (const NodePlace& node : m_layout.places)
            if (node.centre != m_node && distanceToLine(node.centre, from, to) < m_layout.ringRadius + 0.4 * m_em)
                cost += kOverNodeCost;
        const auto isInside = [&](qreal share) {
            return m_ring.containsPoint(from + (to - from) * share, Qt::OddEvenFill);
        };
        return cost + (isInside(0.1) || isInside(0.5) || isInside(0.9) ? kThroughRingCost : 0);
    }

    const StageLayout& m_layout;
    QPointF m_node;
    qreal m_em;
    QPolygonF m_ring;
    std::vector<QRectF> m_taken;
    std::vector<std::pair<QPointF, qreal>> m_bends;  // each with the cost of the line from there to the node
};

struct Rating {
    qreal cost = 0;
    bool satisfies = true;
};

// Earlier clients choose first, so a new card never moves the others.
Rating placeCards(StageLayout& layout, std::span<const ClientNeeds> clients, qreal subjectScale = 1) {
    Rating rating;
    for (const ClientNeeds& client : clients) {
        const CardSearch search(layout, client.place);
        ClientPlace place;
        if (client.isSubject) place.scale = subjectScale;
        qreal cost = kNoPlaceCost;
        for (const CardDetail detail : {CardDetail::full, CardDetail::brief, CardDetail::token, CardDetail::icon}) {
            if (detail == CardDetail::token && client.detail != detail) continue;
            if (detail < client.detail || !place.card.isNull()) continue;
            place.detail = detail;
            cost = search.find(cardSize(client, detail) * place.scale * layout.text, place);
        }
        if (place.detail != client.detail) cost += (place.detail == CardDetail::icon ? 4 : 1) * kLostDetailCost;
        layout.clients.push_back(std::move(place));
        if (!client.mayShrinkRing) continue;
        rating.cost += cost;
        rating.satisfies = rating.satisfies && cost < kOverTextCost;
    }
    return rating;
}

// If not all cards fit, the newest request must not be the one that shrinks to an icon.
void favorNewest(StageLayout& layout, std::span<const ClientNeeds> clients) {
    for (std::size_t i = 1; i < clients.size(); ++i) {
        if (!clients[i].isNewest || layout.clients[i].detail != CardDetail::icon) continue;
        std::vector<ClientNeeds> reordered(clients.begin(), clients.end());
        std::swap(reordered.front(), reordered[i]);
        layout.clients.clear();
        placeCards(layout, reordered);
        std::swap(layout.clients.front(), layout.clients[i]);
    }
}

// Returns false unless all cards keep their detail and a short line, which is straight for an enlarged card.
bool enlargeSubjects(StageLayout& layout, std::span<const ClientNeeds> clients, qreal scale) {
    layout.clients.clear();
    return !layout.places.empty() && placeCards(layout, clients, scale).satisfies &&
           std::ranges::equal(layout.clients, clients, {}, &ClientPlace::detail, &ClientNeeds::detail) &&
           std::ranges::all_of(layout.clients,
                               [](const auto& card) { return card.scale == 1 || card.line.size() == 2; });
}

}  // namespace layout_clients

void addClientCards(StageLayout& layout, std::span<const ClientNeeds> clients) {
    if (!layout.places.empty()) layout_clients::placeCards(layout, clients);
}

const StageLayout& ClientLayout::ring(const Margins& margins) {
    const auto [found, isNew] = m_rings.try_emplace(margins);
    if (!isNew) return found->second;
    StageMetrics metrics = m_metrics;
    metrics.left += std::get<0>(margins);
    metrics.right += std::get<1>(margins);
    metrics.below += std::get<2>(margins);
    metrics.above += std::get<3>(margins);
    StageLayout& layout = found->second = layOut(m_size, m_nodes, metrics);
    layout.size = m_size;
    if (m_nodes == 0) layout.places.clear();
    return layout;
}

// The ring gives some of its room to the clients that the caption is about, as long as it loses no detail.
StageLayout ClientLayout::arrange(std::span<const ClientNeeds> clients) {
    StageLayout plain = arrangeAtOneSize(clients);
    const auto subject = std::ranges::find_if(clients, &ClientNeeds::isSubject);
    if (subject == clients.end()) return plain;
    const qreal column = layout_clients::cardSize(*subject, subject->detail).width() * ring({}).text;
    for (const qreal scale : {1.8, 1.5, 1.25})
        for (const Margins& margins : {Margins{}, Margins{column, 0, 0, 0}, Margins{0, column, 0, 0}}) {
            StageLayout layout = ring(margins);
            if (layout.detail <= plain.detail && layout.columns >= std::min(plain.columns, 4) &&
                scale * layout.text > 1.1 * plain.text && layout_clients::enlargeSubjects(layout, clients, scale))
                return layout;
        }
    return plain;
}

StageLayout ClientLayout::arrangeAtOneSize(std::span<const ClientNeeds> clients) {
    constexpr qreal kShrinkCost = 12, kLostLogCost = 300;
    const StageLayout& whole = ring({});
    StageLayout best = whole;
    if (best.places.empty()) return best;
    layout_clients::Rating rating = layout_clients::placeCards(best, clients);
    if (rating.satisfies) return best;

    qreal column = 0, cards = 0;
    for (const ClientNeeds& client : clients) {
        if (!client.mayShrinkRing) continue;
        column = std::max(column, (layout_clients::cardSize(client, client.detail).width() + 1) * whole.text);
        ++cards;
    }
    const qreal rows = std::ceil(cards / std::max(1.0, std::floor(m_size.width() / column)));
    const qreal full = rows * (3 * kCardLine + 2) * whole.text, brief = cards * (2 * kCardLine + 2) * whole.text;
    std::vector<Margins> choices{{0, 0, full, 0}, {0, 0, brief, 0}};
    if (m_size.width() > m_size.height())
        choices = {
            {0, column / 2, 0, 0}, {column / 2, 0, 0, 0}, {0, column, 0, 0}, {column, 0, 0, 0}, {column, column, 0, 0}};
    else if (isPhoneStage(m_size, m_metrics))
        choices = {{0, 0, 0, full / 2}, {0, 0, 0, full}, {0, 0, full, 0}, {0, 0, brief, 0}};
    const qreal minDisc = isPhoneStage(m_size, m_metrics) ? 18 : 18 * m_metrics.unit;
    for (const Margins& margins : choices) {
        StageLayout layout = ring(margins);
        const bool collapses =
            m_size.width() > m_size.height() && layout.discRadius < std::min(0.7 * whole.discRadius, minDisc);
        if (layout.places.empty() || collapses) continue;
        layout_clients::Rating other = layout_clients::placeCards(layout, clients);
        other.cost += kShrinkCost * (1 + std::max(0, std::min(whole.columns, 5) - layout.columns) * 2);
        if (layout.detail > std::max(whole.detail, NodeDetail::noRuler)) other.cost += kLostLogCost;
        if (other.cost >= rating.cost) continue;
        best = std::move(layout);
        rating = other;
        if (rating.satisfies) break;
    }
    layout_clients::favorNewest(best, clients);
    return best;
}

}  // namespace raftarium::gui
