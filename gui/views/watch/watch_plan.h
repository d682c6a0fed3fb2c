// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Plan says how much detail a layout has and how far it is stretched. These functions turn a plan into positions.
// Positions are linear in `size`, so fitLayout() measures a plan at size 1 and then scales it.
#pragma once

#include "gui/views/watch/watch_layout.h"

namespace raftarium::gui::watchview {

struct Plan {
    std::size_t lanes = 0, openRevisions = 0;
    bool keyColumns = false, foldLabels = true, titlesOnTop = false, footer = true;
    qreal emphasis = 1;  // the accented layer is this much larger
    qreal size = 1;
    QPointF origin;
    qreal spareWidth = 0, spareHeight = 0;
};

// Sets the sizes, the rows and all vertical positions.
Layout placeRows(const Scene& scene, const Plan& plan);
// Adds all horizontal positions.
void placeColumns(const Scene& scene, const Plan& plan, Layout& layout);

}  // namespace raftarium::gui::watchview
