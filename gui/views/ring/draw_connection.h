// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ConnectionDiagram shows a client and a node, what travels between them, and the certificates and settings of each.
// It takes the place of the view while a caption points at a connection.
#pragma once

#include "gui/kit/canvas/card_placement.h"
#include "gui/views/ring/shown_objects.h"

namespace raftarium::gui {

class ConnectionDiagram {
public:
    // `others` are the caption's other cards. `pixels` is the smallest text size.
    ConnectionDiagram(const ViewInput& input, const IndexedCard& connection, std::span<const IndexedCard> others,
                      const QRectF& area, int pixels);

    const std::vector<PlacedCard>& cards() const { return m_cards; }  // the caller draws them
    // Returns false if the client or the node does not exist.
    bool draw(const ViewInput& input, ShapeList& shapes) const;

private:
    enum Column : std::uint8_t { client, middle, node };

    static Column columnOf(const observe::Target& target);
    bool placeInColumns(const ViewInput& input, std::span<const IndexedCard> others, const QRectF& area);
    QPointF centerOf(Column column) const;
    void drawChannel(const ViewInput& input, const observe::ClientStatus& status, ShapeList& shapes) const;
    void drawCardLinks(const ViewInput& input, ShapeList& shapes) const;

    IndexedCard m_connection;
    int m_pixels;
    QRectF m_band;  // holds the client, the channel and the node
    qreal m_radius = 0;
    std::vector<PlacedCard> m_cards;
    bool m_hasColumns = false;
};

}  // namespace raftarium::gui
