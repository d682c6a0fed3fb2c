// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Finds the layout that uses the stage best.
#pragma once

#include "gui/views/ring/stage_layout.h"

namespace raftarium::gui {

// With as much detail as fits. A larger `unit` never makes the discs smaller while there is room for them.
StageLayout layOut(const QSizeF& size, int nodes, const StageMetrics& metrics);

}  // namespace raftarium::gui
