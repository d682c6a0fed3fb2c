// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function draws the space-time diagram, for both the stage view and the window's SpaceTimeItem.
#pragma once

#include "gui/views/spacetime/spacetime_frame.h"

namespace raftarium::gui {

void drawSpaceTime(ShapeList& shapes, const SpaceTimeFrame& frame, SpaceTimeDrawing& out);

}  // namespace raftarium::gui
