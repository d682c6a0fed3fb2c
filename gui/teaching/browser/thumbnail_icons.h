// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the icons that a thumbnail can name (course::iconNames()): the stage's message glyphs, and a few
// symbols for things that the stage does not show, such as a lock.
#pragma once

#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

#include <string_view>

namespace raftarium::gui {

// Draws nothing if the name is unknown.
void drawThumbnailIcon(ShapeList& shapes, std::string_view name, QPointF center, qreal radius, const Palette& palette);

}  // namespace raftarium::gui
