// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function draws the aligned logs of a post-mortem with their indexes, marks and legend.
#pragma once

#include "gui/kit/theme/shape_list.h"
#include "gui/workspaces/postmortem/logs/log_layout.h"

namespace raftarium::gui {

struct LogCursor {
    std::size_t row = 0, column = 0;  // beyond the layout if there is none
    bool focused = false;
};

// The drawing ends `kLegendLines` lines below LogLayout::bottom().
inline constexpr qreal kLegendLines = 1.4;
void drawAlignedLogs(ShapeList& shapes, const inspect::PostMortemReport& report, const LogLayout& layout,
                     const LogCursor& cursor);

}  // namespace raftarium::gui
