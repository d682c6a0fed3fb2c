// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How many hands of a class went up for a choice, before it talked about the question or after: a bar, and the number,
// which is typed in.
import QtQuick
import Raftarium.Theme

Row {
    id: root

    required property bool after
    required property int votes  // -1: not counted
    required property bool open
    required property int most   // a whole bar
    signal counted(int votes)

    readonly property string name: after ? qsTr("after discussion") : qsTr("before discussion")
    spacing: Theme.gap

    TextLabel { id: label; anchors.verticalCenter: parent.verticalCenter; width: 7.6 * Theme.smallSize; text: root.name; quiet: !root.after; font.pixelSize: Theme.smallSize }
    Rectangle {
        anchors.verticalCenter: parent.verticalCenter
        width: parent.width - label.width - number.width - 2 * Theme.gap
        height: 9 * Theme.u
        radius: height / 2
        color: Theme.color.track
        Rectangle {
            width: parent.width * Math.max(0, root.votes) / root.most
            height: parent.height
            radius: height / 2
            color: root.after ? Theme.color.accent : "transparent"
            border.width: root.votes > 0 ? 1 : 0
            border.color: root.after ? Theme.color.accent : Theme.color.text
            Behavior on width { NumberAnimation { duration: Theme.moveMs } }
        }
    }
    Field {
        id: number
        objectName: root.after ? "votesAfter" : "votesBefore"
        width: 52 * Theme.u
        enabled: root.open
        validator: IntValidator { bottom: 0; top: 9999 }
        inputMethodHints: Qt.ImhDigitsOnly
        Accessible.name: root.name
        // Not bound: what is being typed stays as it is.
        Component.onCompleted: if (root.votes >= 0) text = root.votes
        onTextEdited: root.counted(Number(text))
    }
}
