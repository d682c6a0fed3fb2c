// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScrollPane scrolls vertically, with a visible scroll bar, only if its content does not fit.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.PostMortem

Flickable {
    id: root

    clip: true
    interactive: contentHeight > height + 1
    boundsBehavior: Flickable.StopAtBounds
    onInteractiveChanged: if (!interactive) contentY = 0

    C.ScrollBar.vertical: ThinScrollBar {
        visible: root.interactive
    }
}
