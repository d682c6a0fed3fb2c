// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Logs view shows the logs of all nodes as a matrix, with one row per node and one column per index.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

// The view shows the newest entries, or the selected entry if it is older.
std::unique_ptr<StageView> makeLogsView();

}  // namespace raftarium::gui
