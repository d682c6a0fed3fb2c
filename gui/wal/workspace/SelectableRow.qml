// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SelectableRow is the background of a row in the record list, the field tree or the CRC chain.
import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    property bool selected: false
    property bool focused: false  // its pane has the keyboard focus

    signal clicked()
    signal doubleClicked()

    radius: Theme.radiusSmall
    color: selected ? Theme.color.selection : area.containsMouse ? Theme.color.hover : "transparent"
    border.width: !selected ? 0 : focused ? 2 : 1
    border.color: Theme.color.accent
    Accessible.role: Accessible.ListItem
    Accessible.selected: selected

    MouseArea {
        id: area
        anchors.fill: parent
        hoverEnabled: true
        onPressed: root.clicked()
        onDoubleClicked: root.doubleClicked()
    }
}
