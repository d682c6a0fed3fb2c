// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions draw the symbols for a watching client and its events, on the ring and in the legend.
#pragma once

#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

namespace raftarium::gui {

// A rounded square with an eye, or with a pause symbol if one of the client's watchers is a victim.
void drawEyeBadge(ShapeList& shapes, QPointF center, qreal radius, bool isVictim, const Palette& palette);
void drawEventDiamond(ShapeList& shapes, QPointF center, qreal radius, const Palette& palette);

}  // namespace raftarium::gui
