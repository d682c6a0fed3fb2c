// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonScroll is a vertically scrolling area of a lesson panel. Its scroll bar shows whenever content is hidden, and
// the arrow keys scroll it once it has the focus.
import QtQuick
import QtQuick.Templates as T
import Raftarium.Theme

Flickable {
    id: root

    readonly property bool overflows: contentHeight > height + 0.5
    readonly property real innerWidth: width - Theme.gapLarge  // leaves room for the scroll bar

    clip: true
    interactive: overflows
    activeFocusOnTab: overflows || activeFocus
    boundsBehavior: Flickable.StopAtBounds
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Scrollable text")
    Keys.onUpPressed: bar.decrease()
    Keys.onDownPressed: bar.increase()

    T.ScrollBar.vertical: T.ScrollBar {
        id: bar
        width: Theme.gapLarge
        padding: 5 * Theme.u
        visible: root.overflows
        contentItem: Rectangle {
            radius: width / 2
            color: root.activeFocus || bar.pressed ? Theme.color.accent : Theme.color.strongLine
        }
    }
}
