// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/layout_cards.h"

namespace raftarium::gui {
namespace layout_cards {
namespace {

constexpr int kPixelStep = 2;

std::vector<PlacedCard> measured(std::span<const TargetObject> objects, int pixels, qreal maxWidth) {
    std::vector<PlacedCard> cards;
    for (const auto& [target, object] : objects) {
        ObjectCard card(object, pixels, maxWidth);
        const QRectF rect(QPointF(), card.size());
        cards.push_back({target, std::move(card), rect});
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
    return std::ranges::any_of(cards, [](const PlacedCard& placed) { return placed.card.isCut(); });
}

bool isAnyWrapped(const std::vector<PlacedCard>& cards) {
    return std::ranges::any_of(cards, [](const PlacedCard& placed) { return placed.card.isWrapped(); });
}

}  // namespace
}  // namespace layout_cards

std::vector<PlacedCard> cardsInColumn(std::span<const TargetObject> objects, const QRectF& area, TextSizes sizes) {
    const qreal gap = 0.5 * sizes.min;
    for (int extra = sizes.max - sizes.min; extra > -layout_cards::kPixelStep; extra -= layout_cards::kPixelStep) {
        std::vector<PlacedCard> cards = layout_cards::measured(objects, sizes.min + std::max(extra, 0), area.width());
        qreal height = -gap;
        for (const PlacedCard& card : cards) height += card.rect.height() + gap;
        // Smaller text reads better than broken phrases, down to a point.
        const bool mayWrap = extra <= sizes.min / 4;
        if (height > area.height() || layout_cards::isAnyCut(cards) || (!mayWrap && layout_cards::isAnyWrapped(cards)))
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

std::vector<PlacedCard> cardsInRows(std::span<const TargetObject> objects, const QRectF& area, TextSizes sizes,
                                    qreal preferredHeight) {
    std::vector<PlacedCard> cards;
    for (int pixels = sizes.max;; pixels = std::max(sizes.min, pixels - layout_cards::kPixelStep)) {
        cards = layout_cards::measured(objects, pixels, area.width());
        const qreal height = layout_cards::fillRows(cards, area, 0.5 * sizes.min);
        const bool isPlain = !layout_cards::isAnyWrapped(cards);
        if (pixels <= sizes.min ||
            (height <= std::min(preferredHeight, area.height()) && isPlain && !layout_cards::isAnyCut(cards)))
            break;
    }
    std::erase_if(cards, [&area](const PlacedCard& card) { return card.rect.bottom() > area.height(); });
    const qreal offset = cards.empty() ? 0 : area.bottom() - cards.back().rect.bottom();
    for (PlacedCard& card : cards) card.rect.translate(0, offset);
    return cards;
}

}  // namespace raftarium::gui
