// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Ring view shows the nodes with their logs, links, messages and clients.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

std::unique_ptr<StageView> makeRingView();

}  // namespace raftarium::gui
