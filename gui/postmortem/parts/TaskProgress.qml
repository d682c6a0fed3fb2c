// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TaskProgress shows how far a background task has come, and offers to cancel the task.
import QtQuick
import Raftarium.PostMortem
import Raftarium.Theme

FocusScope {
    id: root

    required property ProgressTask task
    property string text

    implicitHeight: cancel.height
    visible: task.running

    SmallText {
        width: track.width
        height: track.y
        text: root.text
    }
    Rectangle {
        id: track
        y: root.height - height - Theme.gapSmall
        width: cancel.x - 1.5 * Theme.gap
        height: Theme.gapSmall
        radius: height / 2
        color: Theme.color.track
        Accessible.role: Accessible.ProgressBar
        Accessible.name: root.text

        Rectangle {
            width: track.width * root.task.progress
            height: track.height
            radius: track.radius
            color: Theme.color.accent
        }
    }
    PushButton {
        id: cancel
        x: root.width - width
        focus: true
        text: qsTr("Cancel")
        onClicked: root.task.cancel()
    }
}
