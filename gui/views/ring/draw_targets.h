// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TargetOverlay shows what a caption points at, in any view. It marks the view's landmarks, and draws the other targets
// as cards in a strip that the view leaves free.
#pragma once

#include "gui/views/ring/shown_objects.h"

namespace raftarium::gui {

class TargetOverlay {
public:
    TargetOverlay() = default;
    TargetOverlay(const ViewInput& input, bool viewDrawsClients);

    qreal height() const { return m_height; }  // of the strip
    // Draws the strip above `bottom`, and fills `output.missingTargets`.
    void draw(const ViewInput& input, qreal bottom, ViewOutput& output, ShapeList& shapes) const;

private:
    struct Card {
        std::size_t target = 0;  // an index into ViewOptions::targets
        ShownObject object;
        QRectF rect;  // within the strip
    };

    void placeCards(QSizeF stage);

    std::vector<Card> m_cards;
    int m_pixels = 0;
    qreal m_height = 0;
};

}  // namespace raftarium::gui
