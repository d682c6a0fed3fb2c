// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SelectableRow is the background of a table row that can be selected.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property bool selected: false
    property bool focused: false
    property string hint

    signal clicked()
    signal doubleClicked()

    radius: Theme.radiusSmall
    color: selected ? Theme.color.selection : mouse.containsMouse ? Theme.color.hover : "transparent"
    border.width: !selected ? 0 : focused ? 2 : 1
    border.color: Theme.color.accent
    Accessible.role: Accessible.ListItem
    Accessible.selected: selected
    Accessible.onPressAction: clicked()

    MouseArea {
        id: mouse
        property bool byFinger: false  // which may only want to scroll
        anchors.fill: parent
        hoverEnabled: true
        onPressed: event => {
            byFinger = event.source === Qt.MouseEventSynthesizedByQt
            if (!byFinger)
                root.clicked()
        }
        onClicked: if (byFinger) root.clicked()
        pressAndHoldInterval: 700  // it ends before a menu opens
        onPressAndHold: byFinger = false
        onDoubleClicked: root.doubleClicked()
    }
    Hint {
        text: root.hint
        isData: true
        shown: mouse.containsMouse && root.hint.length > 0
    }
}
