// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// `raftariumctl trace page` links no Qt, so it runs the app to draw a page's pictures; see page::kDrawPageArgument.
#pragma once

#include <optional>

namespace raftarium::gui {

// Returns the exit status, or nothing if the arguments ask for something else. Call it before creating an application.
std::optional<int> drawPageIfRequested(int argc, char** argv);

}  // namespace raftarium::gui
