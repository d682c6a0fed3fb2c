// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Finds a kind of message, a key, a word of the feed; steps from hit to hit. A hit does not change what is selected.
import QtQuick
import Raftarium.SpaceTime
import Raftarium.Theme

Item {
    id: root

    required property SpaceTimeItem plot

    implicitHeight: Theme.controlHeight

    Timer { id: later; interval: 180; onTriggered: root.plot.find(field.text) }
    Field {
        id: field
        anchors { left: parent.left; right: steps.visible ? steps.left : parent.right; rightMargin: steps.visible ? Theme.gapSmall : 0 }
        font.family: Theme.sans
        placeholderText: qsTr("Find a message, key or word")
        onTextChanged: later.restart()
        onAccepted: root.plot.toHit(1)
        Keys.onEscapePressed: { text = ""; root.plot.forceActiveFocus() }
    }
    Row {
        id: steps
        anchors.right: parent.right
        visible: field.text.length > 0
        TextLabel {
            anchors.verticalCenter: parent.verticalCenter
            rightPadding: Theme.gapSmall
            text: root.plot.hitCount > 0 ? qsTr("%1 of %2").arg(root.plot.hit + 1).arg(root.plot.hitCount) : qsTr("none")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
        IconButton { text: "‹"; hint: qsTr("Previous match"); enabled: root.plot.hitCount > 0; onClicked: root.plot.toHit(-1) }
        IconButton { text: "›"; hint: qsTr("Next match"); enabled: root.plot.hitCount > 0; onClicked: root.plot.toHit(1) }
    }
}
