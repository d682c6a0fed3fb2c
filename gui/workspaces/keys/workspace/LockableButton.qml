// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button changes the store. If the store is read-only, it keeps its place, shows a lock and says why.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme

PushButton {
    id: root

    required property KeySource source
    property bool available: true  // use this instead of `enabled`
    property string purpose  // use this instead of `hint`
    readonly property bool locked: source.readOnly

    implicitWidth: Math.ceil(contentItem.implicitWidth) + leftPadding + rightPadding
    leftPadding: rightPadding + (locked ? lock.width + Theme.gapSmall + 2 : 0)
    rightPadding: 1.4 * Theme.gap
    letters: Theme.smallSize
    enabled: available && source.ready && !locked
    hint: !locked ? purpose
        : source.offline ? qsTr("These files are open read-only.")
        : source.recorded ? qsTr("A recording is read-only.") : qsTr("This cluster is open read-only.")

    Item {
        id: lock
        x: root.rightPadding
        anchors.verticalCenter: parent.verticalCenter
        width: 10 * Theme.u
        height: 12 * Theme.u
        visible: root.locked

        Rectangle {
            anchors.horizontalCenter: parent.horizontalCenter
            width: 7 * Theme.u
            height: 10 * Theme.u
            radius: width / 2
            color: "transparent"
            border.color: Theme.color.text
        }
        Rectangle {
            anchors.bottom: parent.bottom
            width: parent.width
            height: 7 * Theme.u
            radius: 1.5
            color: Theme.color.text
        }
    }
}
