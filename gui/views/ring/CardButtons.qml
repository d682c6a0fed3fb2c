// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CardButtons lies over the card of the selected message, which StageItem draws. A message that is held, or in flight
// during a pause or in the past, can be delivered, dropped or duplicated with one click.
import QtQuick
import Raftarium.Stage
import Raftarium.Theme

MouseArea {  // a click on the card is not a click on the stage
    id: root

    required property StageItem scene

    x: scene.cardRect.x
    y: scene.cardRect.y
    width: scene.cardRect.width
    height: scene.cardRect.height
    hoverEnabled: true

    Row {
        id: row
        readonly property real third: (root.scene.cardFooter.width - 2 * spacing) / 3
        x: root.scene.cardFooter.x - root.x
        y: root.scene.cardFooter.y - root.y
        visible: root.scene.cardFooter.height > 0
        spacing: Theme.gap * 0.75

        PushButton { width: row.third; text: qsTr("Deliver"); primary: true; onClicked: root.scene.resolve("deliver") }
        PushButton { width: row.third; text: qsTr("Drop"); onClicked: root.scene.resolve("drop") }
        PushButton { width: row.third; text: qsTr("Duplicate"); onClicked: root.scene.resolve("duplicate") }
    }
}
