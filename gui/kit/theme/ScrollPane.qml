// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScrollPane scrolls vertically, with a visible scroll bar, only if its content does not fit.
import QtQuick
import QtQuick.Controls.Basic as C
import Raftarium.Theme

Flickable {
    id: root

    property bool keyboard: false  // Tab reaches the pane, and the arrow keys scroll it
    readonly property bool overflows: contentHeight > height + 1
    readonly property real innerWidth: width - Theme.gapLarge  // leaves room for the scroll bar

    function scrollTo(top: real) {
        cancelFlick()
        contentY = Math.round(Math.max(0, Math.min(top, contentHeight - height)))
    }

    clip: true
    pixelAligned: true
    interactive: overflows
    boundsBehavior: Flickable.StopAtBounds
    activeFocusOnTab: keyboard && (overflows || activeFocus)
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Scrollable text")
    onOverflowsChanged: if (!overflows) contentY = 0
    Keys.onPressed: event => {
        if (!keyboard || (event.key !== Qt.Key_Up && event.key !== Qt.Key_Down))
            return
        scrollTo(contentY + (event.key === Qt.Key_Up ? -0.1 : 0.1) * contentHeight)
        event.accepted = true
    }

    C.ScrollBar.vertical: ThinScrollBar {
        visible: root.overflows
        highlighted: root.activeFocus
    }
}
