// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/card_placement.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {
namespace card_placement {
namespace {

constexpr int kPixelStep = 2;

std::vector<PlacedCard> measured(std::span<const IndexedCard> unplaced, int pixels, qreal maxWidth) {
    std::vector<PlacedCard> cards;
    for (const auto& [index, card] : unplaced) {
        CardLayout layout(card, pixels, maxWidth);
        const QRectF rect(QPointF(), layout.size());
        cards.push_back({index, std::move(layout), rect});
    }
    return cards;
}

// Places the rows from y = 0 downward, and returns their height. The cards of a row are equally high.
qreal fillRows(std::vector<PlacedCard>& cards, const QRectF& area, qreal gap) {
    qreal top = 0;
    for (auto first = cards.begin(), end = first; first != cards.end(); first = end) {
        qreal width = 0, height = 0;
        for (; end != cards.end() && (end == first || width + end->rect.width() <= area.width()); ++end) {
            end->rect.moveTopLeft({width, top});
            width = end->rect.right() + gap;
            height = std::max(height, end->rect.height());
        }
        for (auto card = first; card != end; ++card) {
            card->rect.translate(area.center().x() - (width - gap) / 2, 0);
            card->rect.setHeight(height);
        }
        top += height + gap;
    }
    return top - gap;
}

bool isAnyCut(const std::vector<PlacedCard>& cards) {
    return std::ranges::any_of(cards, [](const PlacedCard& placed) { return placed.layout.isCut(); });
}

bool isAnyWrapped(const std::vector<PlacedCard>& cards) {
    return std::ranges::any_of(cards, [](const PlacedCard& placed) { return placed.layout.isWrapped(); });
}

}  // namespace
}  // namespace card_placement

std::vector<PlacedCard> cardsInColumn(std::span<const IndexedCard> unplaced, const QRectF& area, TextSizes sizes) {
    const qreal gap = 0.5 * sizes.min;
    for (int extra = sizes.max - sizes.min; extra > -card_placement::kPixelStep; extra -= card_placement::kPixelStep) {
        std::vector<PlacedCard> cards =
            card_placement::measured(unplaced, sizes.min + std::max(extra, 0), area.width());
        qreal height = -gap;
        for (const PlacedCard& card : cards) height += card.rect.height() + gap;
        // Smaller text reads better than broken phrases, down to a point.
        const bool mayWrap = extra <= sizes.min / 4;
        if (height > area.height() || card_placement::isAnyCut(cards) ||
            (!mayWrap && card_placement::isAnyWrapped(cards)))
            continue;
        qreal top = area.center().y() - height / 2;
        for (PlacedCard& card : cards) {
            card.rect = {area.left(), top, area.width(), card.rect.height()};
            top = card.rect.bottom() + gap;
        }
        return cards;
    }
    return {};
}

std::vector<PlacedCard> cardsInRows(std::span<const IndexedCard> unplaced, const QRectF& area, TextSizes sizes,
                                    qreal preferredHeight) {
    std::vector<PlacedCard> cards;
    for (int pixels = sizes.max;; pixels = std::max(sizes.min, pixels - card_placement::kPixelStep)) {
        cards = card_placement::measured(unplaced, pixels, area.width());
        const qreal height = card_placement::fillRows(cards, area, 0.5 * sizes.min);
        const bool isPlain = !card_placement::isAnyWrapped(cards);
        if (pixels <= sizes.min ||
            (height <= std::min(preferredHeight, area.height()) && isPlain && !card_placement::isAnyCut(cards)))
            break;
    }
    std::erase_if(cards, [&area](const PlacedCard& card) { return card.rect.bottom() > area.height(); });
    const qreal offset = cards.empty() ? 0 : area.bottom() - cards.back().rect.bottom();
    for (PlacedCard& card : cards) card.rect.translate(0, offset);
    return cards;
}

QPointF nearestPointIn(const QRectF& rect, QPointF point) {
    return {std::clamp(point.x(), rect.left(), rect.right()), std::clamp(point.y(), rect.top(), rect.bottom())};
}

std::optional<QRectF> cheapestPlace(const QRectF& area, const QSizeF& size, qreal step, QPointF origin,
                                    const PlaceCost& costOf) {
    std::vector<std::pair<qreal, QRectF>> places;  // each with its distance
    for (int row = 0; row * step <= area.height() - size.height(); ++row)
        for (int column = 0; column * step <= area.width() - size.width(); ++column) {
            const QRectF place({std::round(area.left() + column * step), std::round(area.top() + row * step)}, size);
            const QPointF away = nearestPointIn(place, origin) - origin;
            places.emplace_back(std::hypot(away.x(), away.y()), place);
        }
    std::ranges::stable_sort(places, {}, &std::pair<qreal, QRectF>::first);
    std::optional<QRectF> cheapest;
    qreal best = kUnusablePlace;
    for (const auto& [distance, place] : places) {
        if (distance >= best) break;
        if (const qreal cost = costOf(place, best); cost < best) {
            best = cost;
            cheapest = place;
        }
    }
    return cheapest;
}

}  // namespace raftarium::gui
