// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Plan is a layout of the Store view measured in em. layOut() simplifies it until it fits, and then scales it.
#pragma once

#include "gui/views/store/store_layout.h"

namespace raftarium::gui::storeview {

struct Plan {
    Layout layout;
    std::size_t maxKeys = 6, maxColumns = 10;
    qreal accentScale = 1.4;  // of the panel that the caption is about
    qreal indexWidth = 0, columnsWidth = 0;
};

// Returns the scale of the panel that the caption is about, or null if that panel has no scale of its own.
qreal* accentedScale(const Canvas& canvas, Layout& layout);
// Chooses the rows and columns within the plan's limits, and measures them.
void measure(const Canvas& canvas, const Scene& scene, Plan& plan);
// Gives the panels their heights, from the top down, and returns the total.
qreal stackPanels(Layout& layout);
qreal widthNeeded(const Plan& plan);

}  // namespace raftarium::gui::storeview
