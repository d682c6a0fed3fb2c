// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// One direction of a link, by what is done to its messages. Cut: solid up to a bar, dotted after it. Open while the
// other direction is not: arrows along it. Lossy: broken dashes with a cross. Slow: a wave. Holding: two bars, where
// messages wait.
#pragma once

#include "cluster/observe/event.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"

#include <QPointF>

#include <cstdint>

namespace raftarium::gui {

enum class LaneKind : std::uint8_t { plain, open, cut, holding, lossy, slow };

// The one that matters most of what is set.
LaneKind laneKindOf(const observe::LinkFaults& faults);

inline constexpr qreal kGateShare = 0.34;  // of the way: where a gate stands, and where messages are held or lost

void drawLane(ShapeList& shapes, LaneKind kind, QPointF from, QPointF to, qreal unit, const Palette& palette);

}  // namespace raftarium::gui
