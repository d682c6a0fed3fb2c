// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BrowserFlickable scrolls vertically, and shows a scroll bar whenever its content does not fit.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

Flickable {
    id: root

    readonly property real innerWidth: width - Theme.gapLarge  // leaves room for the scroll bar
    readonly property bool overflows: contentHeight > height

    function scrollTo(top: real) {
        cancelFlick()
        contentY = Math.round(Math.max(0, Math.min(top, contentHeight - height)))
    }

    clip: true
    pixelAligned: true
    boundsBehavior: Flickable.StopAtBounds
    T.ScrollBar.vertical: T.ScrollBar {
        width: 1.5 * Theme.gap
        leftPadding: width / 2
        visible: root.overflows
        minimumSize: 0.06
        Accessible.name: qsTr("Scroll bar")
        contentItem: Rectangle {
            radius: width / 2
            color: root.activeFocus ? Theme.color.accent : Theme.color.strongLine
        }
    }
}
