// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The node strip sits at the top right of a view that shows the inside of one node, and selects that node.
#pragma once

#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

// The selected node, or else the leader, or else the first one. It is null if no node has reported yet.
const observe::NodeState* shownNode(const ViewInput& input);

// Draws one button per node, each with `statOf` its state if there is room, and returns the area left for the view.
QRectF drawNodeStrip(const ViewInput& input, QString (*statOf)(const observe::NodeState&), ShapeList& shapes,
                     ViewOutput& output);

}  // namespace raftarium::gui
