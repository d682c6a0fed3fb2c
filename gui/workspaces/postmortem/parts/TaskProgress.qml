// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TaskProgress shows how far a background task has come, and offers to cancel the task.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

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
    ProgressTrack {
        id: track
        y: root.height - height - Theme.gapSmall
        width: cancel.x - 1.5 * Theme.gap
        fraction: root.task.progress
        Accessible.name: root.text
    }
    PushButton {
        id: cancel
        x: root.width - width
        focus: true
        text: qsTr("Cancel")
        onClicked: root.task.cancel()
    }
}
