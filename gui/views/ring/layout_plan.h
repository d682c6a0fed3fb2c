// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One way to set up the stage, and whether it holds: the search in stage_layout.cpp tries them.
#pragma once

#include "gui/views/ring/stage_layout.h"

#include <array>
#include <optional>

namespace raftarium::gui {

// Where a node's block stands, seen from its disc. "Out" is away from the middle of the stage.
enum class BlockSide { beside, besideHigh, besideLow, below, belowOut, above, aboveOut };

struct LayoutPlan {
    NodeDetail detail = NodeDetail::full;
    qreal disc = 50;  // radius
    int columns = 6;
    // Of nodes at the very top, on the upper half, at the sides, on the lower half.
    std::array<BlockSide, 4> sides{};
    bool underSwitches = false;  // nothing stands beside the switches at the top left
    qreal aside = 0;             // so much of their width stays free at the left, down to the foot
    qreal maxStretch = 1.1;      // the ellipse's height divided by its width
    // No score of such a plan is higher.
    qreal scoreMost(qreal unit) const;
};

// The way from the middle to a node, on the unit circle with y down, and its place in LayoutPlan::sides.
struct NodeDirection {
    qreal x = 0, y = 0;
    std::size_t group = 0;
};
std::vector<NodeDirection> nodeDirections(int nodes);

// Returns whether this is a page's stage on a phone. The app's stage has switches in its corner.
bool isPhoneStage(const QSizeF& size, const StageMetrics& metrics);

// Nothing if something would cover something else. `score`: how well it uses the stage.
struct PlannedLayout {
    StageLayout layout;
    qreal score = 0;
};
std::optional<PlannedLayout> tryPlan(const LayoutPlan& plan, const QSizeF& size,
                                     const std::vector<NodeDirection>& directions, const StageMetrics& metrics);

bool discTouches(QPointF centre, qreal radius, const QRectF& rect);
// Whether the way from `a` to `b` touches the rectangle.
bool touches(QPointF a, QPointF b, const QRectF& rect);

}  // namespace raftarium::gui
