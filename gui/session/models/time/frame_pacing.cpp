// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/frame_pacing.h"

#include "gui/kit/theme/theme.h"

#include <QQuickWindow>

namespace raftarium::gui {

FramePacing currentFramePacing() {
    if (Theme::instance()->reducedMotion()) return {.flightMs = 100, .effectMs = 125, .calmMs = 250};
    if (QQuickWindow::graphicsApi() == QSGRendererInterface::Software)
        return {.flightMs = 40, .effectMs = 66, .calmMs = 100};
    return {.flightMs = 0, .effectMs = 40, .calmMs = 100};
}

}  // namespace raftarium::gui
