// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
import QtQuick
import Raftarium.Models
import Raftarium.Theme

IconButton {
    id: button

    required property Session session
    readonly property bool stands: session.time.paused

    round: true
    filled: true
    size: Theme.controlHeight + 8 * Theme.u
    objectName: "pauseButton"
    hint: session.time.pauseHint
    onClicked: session.time.togglePause()
    contentItem: Item {
        Row {
            anchors.centerIn: parent
            visible: !button.stands
            spacing: 4 * Theme.u
            Rectangle { width: 4 * Theme.u; height: 14 * Theme.u; radius: 1; color: Theme.color.onAccent }
            Rectangle { width: 4 * Theme.u; height: 14 * Theme.u; radius: 1; color: Theme.color.onAccent }
        }
        TextLabel {
            anchors.centerIn: parent
            anchors.horizontalCenterOffset: 1.5 * Theme.u
            visible: button.stands
            text: "▶"
            color: Theme.color.onAccent
        }
    }
}
