// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions show how far a node has committed and applied its log, for a node whose entries are not visible.
#pragma once

#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

// True if the node's commit index is known but its entries are not.
bool hasOnlyLogPosition(const observe::NodeState* node);

// Such as "commit 812 · applied 809 · behind by 3". `clusterCommit` is the highest commit index of any node.
QString logPositionText(const observe::NodeState& node, std::uint64_t clusterCommit);

// Draws a bar whose gap grows with the node's lag, and below it as much of the text as fits `area`.
void drawLogPosition(ShapeList& shapes, const QRectF& area, const observe::NodeState& node, std::uint64_t clusterCommit,
                     const Palette& palette, const Lettering& look);

}  // namespace raftarium::gui
