// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button changes the store. If the store is read-only, it keeps its place and shows a lock.
import QtQuick
import Raftarium.Theme

PushButton {
    id: root

    property bool locked: false

    implicitWidth: Math.ceil(contentItem.implicitWidth) + leftPadding + rightPadding
    leftPadding: rightPadding + (locked ? lock.width + Theme.gapSmall + 2 : 0)
    rightPadding: 1.4 * Theme.gap
    letters: Theme.smallSize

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
