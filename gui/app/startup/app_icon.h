// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QIcon>

namespace raftarium::gui {

// Drawn here, so that Qt's plugin for SVG icons need not be installed.
QIcon appIcon();

}  // namespace raftarium::gui
