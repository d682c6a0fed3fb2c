// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The parts of a panel one below the other. What is too much for its height can be scrolled; nothing scrolls sideways.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme

C.ScrollView {
    id: root

    default property alias parts: column.data

    contentWidth: availableWidth
    rightPadding: Theme.gap  // for the scroll bar

    C.ScrollBar.horizontal.policy: C.ScrollBar.AlwaysOff  // a transparent bar would take the clicks at the bottom edge
    C.ScrollBar.vertical: ThinScrollBar {
        parent: root
        x: root.width - width + rightPadding
        height: root.height
    }

    Column {
        id: column
        width: root.availableWidth
        spacing: Theme.gapLarge
    }
}
