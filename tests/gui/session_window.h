// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SessionWindow is the main window in free play, on a session that the test feeds.
#pragma once

#include "cluster/common/base/clock.h"
#include "gui/app/window/window.h"

namespace raftarium::gui {

struct SessionContent {
    WindowContent content;
};

struct SessionWindow : SessionContent, MainWindow {
    SessionWindow(Session* session, ClusterOpener* opener, const QSize& size)
        : SessionContent{{*session, [] { return base::SystemClock().monotonicNow(); }}},
          MainWindow(content, opener, size) {}
};

}  // namespace raftarium::gui
