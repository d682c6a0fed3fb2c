// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function previews a lesson's next text for the presenter.
#pragma once

#include "cluster/teaching/lesson/run.h"
#include "gui/teaching/lessons/lesson_rows.h"

#include <string_view>

namespace raftarium::gui {

// A placeholder gets its value if that is certain already, and "…" if it depends on something that has yet to happen.
UpcomingText upcomingTextOf(const lesson::Run& run, const observe::ClusterState& state, std::string_view language);

}  // namespace raftarium::gui
