// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions list the parts of the ring that can be clicked, each with its subject and tooltip.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/ring/stage_frame.h"

#include <vector>

namespace raftarium::gui {

// Each of these appends to `output.hitAreas`.
void addRingCellAreas(const StageFrame& frame, ViewOutput& output);
void addRingClientAreas(const StageFrame& frame, ViewOutput& output);
void addRingWatcherAreas(const StageFrame& frame, ViewOutput& output);
void addRingNodeAreas(const StageFrame& frame, ViewOutput& output);
void addRingMessageAreas(const StageFrame& frame, ViewOutput& output);

}  // namespace raftarium::gui
