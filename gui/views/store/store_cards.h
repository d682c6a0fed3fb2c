// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Cards show what has no cell in the chart: a transaction's compares and branches, a lease and a rejected write.
#pragma once

#include "gui/views/store/store_content.h"

namespace raftarium::gui::storeview {

struct Card {
    enum class Icon : std::uint8_t { check, cross, countdown };
    struct Line {
        QString text;
        bool dimmed = false;
        bool isCode = false;
    };
    Icon icon = Icon::check;
    QString headline;
    std::vector<Line> lines;
    std::string_view layer;
    observe::Subject subject{};
    qreal share = 1;  // of a countdown
    bool counting = false;
    observe::TimeNs changedNs = 0;
};

std::vector<Card> cardsOf(const ViewInput& input, const Scene& scene, std::size_t maxCards);
// The size in em of the cards side by side.
QSizeF cardsSize(const std::vector<Card>& cards);
void drawCards(const Canvas& canvas, const std::vector<Card>& cards, const QRectF& area);

}  // namespace raftarium::gui::storeview
