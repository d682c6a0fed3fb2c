// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// While many keys are being written: how far that is. Short work is done before it comes.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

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
    ProgressTrack {
        width: parent.width
        fraction: root.work.all > 0 ? root.work.done / root.work.all : 0
        Accessible.name: root.title
    }
}
