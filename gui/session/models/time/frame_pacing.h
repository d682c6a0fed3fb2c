// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// FramePacing says how often a window is redrawn while nobody interacts with it. Fewer frames keep a laptop cool.
#pragma once

namespace raftarium::gui {

// Milliseconds between frames; 0 means every refresh of the screen.
struct FramePacing {
    int flightMs;  // while messages are in flight
    int effectMs;  // while a lost message is shown
    int calmMs;    // while only timers, numbers and the timeline change
};

// Depends on the renderer and on the Reduce Motion setting.
FramePacing currentFramePacing();

}  // namespace raftarium::gui
