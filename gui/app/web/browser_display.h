// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions prepare --browser before the QGuiApplication exists, because Qt connects to its display at once.
#pragma once

#include "cluster/web/vnc/virtual_display.h"

#include <QString>

namespace raftarium::gui {

// Returns the folder that has noVNC's core/rfb.js, or an empty string.
QString noVncFolder();

// Starts the display, and sets the environment so that Qt uses it. The error names all missing packages.
base::Result<std::unique_ptr<vnc::VirtualDisplay>> startBrowserDisplay();

}  // namespace raftarium::gui
