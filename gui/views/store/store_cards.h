// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Cards show what has no cell in the chart: a transaction's compares and branches, a lease and a rejected write.
#pragma once

#include "gui/kit/canvas/card.h"
#include "gui/views/store/store_content.h"

namespace raftarium::gui::storeview {

struct StoreCard {
    Card card;
    std::string_view layer;
    observe::Subject subject{};
    bool counting = false;
    observe::TimeNs changedNs = 0;
};

std::vector<StoreCard> cardsOf(const ViewInput& input, const Scene& scene, std::size_t maxCards);
// The size in em of the cards side by side.
QSizeF cardsSize(const std::vector<StoreCard>& cards);
void drawCards(const Canvas& canvas, const std::vector<StoreCard>& cards, const QRectF& area);

}  // namespace raftarium::gui::storeview
