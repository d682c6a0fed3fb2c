// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClientLayout lays out the ring together with the clients' cards. A card goes to the free place nearest to its node.
// Only if a named client finds no such place does the ring shrink to make room.
#pragma once

#include "gui/views/ring/stage_layout.h"

#include <map>
#include <span>
#include <tuple>

namespace raftarium::gui {

struct ClientNeeds {
    std::size_t place = 0;                                // of its node
    qreal fullWidth = 0, briefWidth = 0, tokenWidth = 0;  // in multiples of StageLayout::text
    CardDetail detail = CardDetail::full;                 // the most that it has to show
    bool mayShrinkRing = false, isNewest = false;
    bool isSubject = false;  // of the caption, so its card is enlarged if there is room
    friend bool operator==(const ClientNeeds&, const ClientNeeds&) = default;
};

// Places the cards in whatever room the layout has left.
void addClientCards(StageLayout& layout, std::span<const ClientNeeds> clients);

class ClientLayout {
public:
    // The nodes use the part of the stage that `metrics` leaves.
    ClientLayout(const QSizeF& size, int nodes, const StageMetrics& metrics)
        : m_size(size), m_nodes(nodes), m_metrics(metrics) {}

    StageLayout arrange(std::span<const ClientNeeds> clients);

private:
    using Margins = std::tuple<qreal, qreal, qreal, qreal>;  // left, right, below and above
    const StageLayout& ring(const Margins& margins);
    StageLayout arrangeAtOneSize(std::span<const ClientNeeds> clients);

    QSizeF m_size;
    int m_nodes;
    StageMetrics m_metrics;
    std::map<Margins, StageLayout> m_rings;  // a cache, because the search for a ring is slow
};

}  // namespace raftarium::gui
