// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RewindProgress covers the timeline's controls while a rewind is in progress, and can cancel it. A short rewind ends
// before it appears. If the rewind fails, the reason stays here until the user closes it.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    readonly property LongWork work: session.rewind.work
    readonly property bool running: session.rewind.progressText.length > 0
    readonly property string failure: session.rewind.failure
    readonly property bool failed: failure.length > 0

    visible: failed || (running && !delay.running)
    implicitHeight: label.implicitHeight + 2 * Theme.gap
    border.color: failed ? Theme.color.danger : Theme.color.accent
    Accessible.role: Accessible.AlertMessage
    Accessible.name: label.text
    // Other workspaces have no timeline.
    onFailureChanged: if (failure.length > 0 && !parent.visible) session.actions.say(failure, "", true)
    onRunningChanged: if (running) delay.restart()

    Timer { id: delay; interval: 400 }
    MouseArea { anchors.fill: parent; hoverEnabled: true }
    TextLabel {
        id: label
        objectName: "rewindStatus"
        x: Theme.gapLarge
        anchors.verticalCenter: parent.verticalCenter
        width: root.failed ? button.x - 2 * Theme.gapLarge : Math.min(12 * Theme.bodySize, button.x / 2)
        text: root.failed ? root.failure : root.work.stopping ? qsTr("Stopping…") : root.session.rewind.progressText
        color: root.failed ? Theme.color.danger : Theme.color.text
        wrapMode: Text.Wrap
    }
    ProgressTrack {
        anchors { left: label.right; right: button.left; margins: Theme.gapLarge }
        anchors.verticalCenter: parent.verticalCenter
        visible: !root.failed
        fraction: !root.work.active ? 1 : root.work.all > 0 ? root.work.done / root.work.all : 0
        Accessible.name: label.text
    }
    PushButton {
        id: button
        objectName: "rewindButton"
        anchors { right: parent.right; rightMargin: Theme.gapLarge; verticalCenter: parent.verticalCenter }
        enabled: root.failed || (root.work.active && !root.work.stopping)
        text: root.failed ? qsTr("Close") : qsTr("Cancel")
        hint: root.failed ? "" : qsTr("If you cancel, the nodes restart from their present disks, and nothing is lost.")
        onClicked: root.failed ? root.session.rewind.dismissFailure() : root.work.cancel()
    }
}
