// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions choose the time range and the zoom of the space-time diagram.
#pragma once

#include "gui/views/spacetime/folded_scale.h"

namespace raftarium::gui {

inline constexpr double kMinNsPerPixel = 200, kMaxNsPerPixel = 100'000'000;

using DiagramRange = observe::BusyTimes::Span;

// The latest busy period at `playhead`, widened or narrowed until its arrows are readable. `busy` must not be empty.
DiagramRange latestActivity(const observe::History& history, const observe::BusyTimes& busy, observe::TimeNs playhead);

// Zooms and scrolls so that `range` fills most of the view.
void fitView(FoldedScale::View& view, const DiagramRange& range);

}  // namespace raftarium::gui
