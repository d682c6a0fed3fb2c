// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl prints this warning. The app's Console replaces it with one that names the app's buttons.
#pragma once

namespace raftarium::clock {

inline constexpr const char* kPausedWarning =
    "The cluster is paused. A request that needs a quorum waits until you run 'raftariumctl cluster clock run'.\n";

}
