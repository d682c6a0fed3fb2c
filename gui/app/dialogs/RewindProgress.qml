// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This dialog shows the progress of a rewind, and can cancel it. A short rewind ends before the dialog appears.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Dialog {
    id: root

    required property LongWork work
    readonly property bool running: work.active

    title: work.stopping ? qsTr("Stopping…") : qsTr("Going back…")
    body: qsTr("The nodes are repeating the session up to that moment. If you cancel, they restart from their "
               + "present disks, and nothing is lost.")
    onRunningChanged: {
        if (running) {
            soon.start()
            return
        }
        soon.stop()
        answered = true
        close()
    }
    onRejected: if (running) work.cancel()

    Timer { id: soon; interval: 500; onTriggered: root.open() }
    ProgressTrack {
        width: parent.width
        fraction: root.work.all > 0 ? root.work.done / root.work.all : 0
        Accessible.name: root.title
    }
}
