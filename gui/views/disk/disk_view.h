// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Disk view follows a write through one node's WAL and stores, and shows what a restart does with each record.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

std::unique_ptr<StageView> makeDiskView();

}  // namespace raftarium::gui
