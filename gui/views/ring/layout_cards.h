// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions arrange the cards of a caption's targets in an area, with the largest text that fits.
#pragma once

#include "gui/views/ring/draw_object_card.h"

#include <span>

namespace raftarium::gui {

struct TargetObject {
    std::size_t target = 0;  // an index into ViewOptions::targets
    ShownObject object;
};

struct PlacedCard {
    std::size_t target = 0;
    ObjectCard card;
    QRectF rect;
};

struct TextSizes {
    int min = 0, max = 0;  // in pixels
};

// Stacks the cards in the middle of `area`. Returns nothing if they do not all fit.
std::vector<PlacedCard> cardsInColumn(std::span<const TargetObject> objects, const QRectF& area, TextSizes sizes);

// Puts the cards in centered rows at the bottom of `area`. Text is enlarged only while the rows are at most
// `preferredHeight` high. At the smallest size, the rows that do not fit in `area` are left out.
std::vector<PlacedCard> cardsInRows(std::span<const TargetObject> objects, const QRectF& area, TextSizes sizes,
                                    qreal preferredHeight);

}  // namespace raftarium::gui
