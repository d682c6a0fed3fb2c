// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// While many keys are being written: how far that is. Short work is done before it comes.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Dialog {
    id: root

    required property LongWork work
    readonly property bool going: work.active

    title: work.stopping ? qsTr("Stopping…") : work.all > 0 ? qsTr("Writing keys: %1 of %2").arg(String(work.done)).arg(String(work.all)) : qsTr("Reading keys…")
    body: qsTr("If you cancel, the keys written so far are kept.")
    onGoingChanged: {
        if (going) {
            soon.start()
            return
        }
        soon.stop()
        answered = true
        close()
    }
    onRejected: if (going) work.cancel()

    Timer { id: soon; interval: 500; onTriggered: root.open() }
    Rectangle {
        width: parent.width
        height: 8 * Theme.u
        radius: height / 2
        color: Theme.color.track
        Accessible.role: Accessible.ProgressBar
        Accessible.name: root.title
        Rectangle {
            width: parent.width * (root.work.all > 0 ? root.work.done / root.work.all : 0)
            height: parent.height
            radius: parent.radius
            color: Theme.color.accent
        }
    }
}
