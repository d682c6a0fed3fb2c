// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions place cards: in an area that a view has given up for them, or in the free space of a view.
#pragma once

#include "gui/kit/canvas/card_layout.h"

#include <functional>
#include <optional>
#include <span>

namespace raftarium::gui {

struct IndexedCard {
    std::size_t index = 0;  // chosen by the caller, to recognize the placed card
    Card card;
};

struct PlacedCard {
    std::size_t index = 0;
    CardLayout layout;
    QRectF rect;
};

struct TextSizes {
    int min = 0, max = 0;  // in pixels
};

// Stacks the cards in the middle of `area`. Returns nothing if they do not all fit.
std::vector<PlacedCard> cardsInColumn(std::span<const IndexedCard> unplaced, const QRectF& area, TextSizes sizes);

// Puts the cards in centered rows at the bottom of `area`. Text is enlarged only while the rows are at most
// `preferredHeight` high. At the smallest size, the rows that do not fit in `area` are left out.
std::vector<PlacedCard> cardsInRows(std::span<const IndexedCard> unplaced, const QRectF& area, TextSizes sizes,
                                    qreal preferredHeight);

inline constexpr qreal kUnusablePlace = 1e9;  // a cost

// Returns the cost of a place in pixels, which is at least its distance from the search's origin. The function may stop
// counting once the cost reaches `best`.
using PlaceCost = std::function<qreal(const QRectF& place, qreal best)>;
// Returns the cheapest place of this size on a grid over `area`, or nothing if all are unusable.
std::optional<QRectF> cheapestPlace(const QRectF& area, const QSizeF& size, qreal step, QPointF origin,
                                    const PlaceCost& costOf);
QPointF nearestPointIn(const QRectF& rect, QPointF point);

}  // namespace raftarium::gui
