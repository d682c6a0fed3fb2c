// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions measure the stage's card (MessageCard.qml) and find a place for it.
#pragma once

#include "gui/views/ring/stage_frame.h"

#include <QVariantMap>

namespace raftarium::gui {

// A flat card has only its heading, its summary and its buttons.
struct CardSizes {
    QSizeF whole, flat;
    friend bool operator==(const CardSizes&, const CardSizes&) = default;
};
// `card` is described in stage_card.h.
CardSizes measureCard(const QVariantMap& card, bool hasButtons);

// Returns what a card must avoid in this frame besides the nodes and their labels.
std::vector<QRectF> cardObstacles(const StageFrame& frame, std::vector<QRectF> notes);

// Prefers the whole card to the flat one. If neither finds a free place, the result is empty unless `mayCover` is set.
QRectF placeCard(const StageFrame& frame, const CardSizes& sizes, QPointF anchor, const std::vector<QRectF>& obstacles,
                 bool mayCover);

// Puts the card in the place of the board's clients, and returns that place. The first checks that passed are left out
// if there is no room for them.
QRectF dockCard(const StageFrame& frame, QVariantMap& card);

}  // namespace raftarium::gui
