// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Watch view shows one node's revision stream, its watchers in their groups, and the events that reach each client.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

std::unique_ptr<StageView> makeWatchView();

}  // namespace raftarium::gui
