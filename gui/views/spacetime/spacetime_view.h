// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Space-time view is a diagram in which time runs to the right, each node has a lane, and arrows are messages. It
// highlights the causes and effects of the selection, and folds idle periods.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

// The view follows the playhead. While playback is paused, it zooms to the selected write or election instead.
std::unique_ptr<StageView> makeSpaceTimeView();

}  // namespace raftarium::gui
