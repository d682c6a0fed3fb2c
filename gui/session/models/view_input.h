// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function collects everything that a stage view needs from a session and the theme.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/session/models/session.h"

namespace raftarium::gui {

// The result points into `session`, so it is valid only until the next frame. The caller sets `corner` and `options`.
ViewInput viewInputOf(Session& session, QSizeF size);

}  // namespace raftarium::gui
