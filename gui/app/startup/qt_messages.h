// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function keeps two warnings that concern only Qt's developers out of the user's terminal.
#pragma once

namespace raftarium::gui {

// Qt warns that its animation driver "is not running" if the last QML timer stops while another one is about to start.
// The new timer still fires on time. The other warning is about a stale pixel ratio. All other messages go to the
// handler that was installed before.
void dropFalseQtWarning();

}  // namespace raftarium::gui
