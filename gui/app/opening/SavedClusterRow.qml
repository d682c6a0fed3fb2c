// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This row shows one saved cluster.
import QtQuick
import Raftarium.App
import Raftarium.Theme

Rectangle {
    id: root

    required property savedCluster row
    required property int index
    property bool selected: false
    property bool focused: false
    readonly property string name: row.name
    signal picked()
    signal taken()

    height: Theme.controlHeight * 1.15
    radius: Theme.radiusSmall
    color: selected ? Theme.color.selection : hover.hovered ? Theme.color.hover : "transparent"
    border.width: selected && focused ? 2 : 0
    border.color: Theme.color.accent
    Accessible.role: Accessible.ListItem
    Accessible.name: name
    Accessible.description: note.text

    HoverHandler { id: hover }
    TapHandler { onTapped: root.picked(); onDoubleTapped: root.taken() }
    TextLabel {
        id: title
        anchors { left: parent.left; leftMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        width: Math.min(implicitWidth, parent.width / 2)
        text: root.row.name
        isData: true
        font.weight: Font.DemiBold
    }
    TextLabel {
        id: note
        anchors.left: title.right
        anchors.leftMargin: Theme.gapLarge
        anchors.right: parent.right
        anchors.rightMargin: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        horizontalAlignment: Text.AlignRight
        text: root.row.note
        color: root.row.sound ? Theme.color.dim : Theme.color.danger
        font.pixelSize: Theme.smallSize
    }
}
