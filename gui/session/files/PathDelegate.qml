// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This row shows one file or folder.
import QtQuick
import Raftarium.Files
import Raftarium.Theme

Rectangle {
    id: root

    required property pathRow row
    property bool selected: false
    property string note  // what it is
    signal taken()
    signal doubleClicked()

    function take() { taken() }

    height: Theme.controlHeight
    radius: Theme.radiusSmall
    color: selected ? Theme.color.selection : hover.hovered ? Theme.color.hover : "transparent"
    Accessible.role: Accessible.Button
    Accessible.name: root.row.name
    Accessible.description: root.note
    Accessible.onPressAction: root.taken()

    HoverHandler { id: hover }
    TapHandler {
        onTapped: root.taken()
        onDoubleTapped: root.doubleClicked()
    }
    TextLabel {
        anchors.left: parent.left
        anchors.leftMargin: Theme.gap
        anchors.right: mark.left
        anchors.rightMargin: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        text: root.row.folder ? root.row.name + "/" : root.row.name
        isData: true
        fixed: true
        elide: Text.ElideMiddle
    }
    TextLabel {
        id: mark
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: root.note
        color: Theme.color.accent
        font.pixelSize: Theme.smallSize
    }
}
