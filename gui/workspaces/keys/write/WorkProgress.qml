// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WorkProgress says how many keys have been read, compared or written so far.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property LongWork work
    property bool writing: false

    spacing: Theme.gapSmall

    TextLabel {
        id: label
        width: root.width
        text: root.work.stopping ? qsTr("Stopping…")
            : root.work.all === 0 ? (root.writing ? qsTr("Writing…") : root.work.done === 0 ? qsTr("Reading…")
                : qsTr("Reading… %Ln keys so far", "", root.work.done))
            : (root.writing ? qsTr("Writing: %1 of %Ln keys", "", root.work.all)
                : qsTr("Comparing with the cluster: %1 of %Ln keys", "", root.work.all))
                .arg(root.work.done.toLocaleString(Qt.locale("en_US"), "f", 0))
    }
    ProgressTrack {
        width: root.width
        fraction: root.work.all > 0 ? root.work.done / root.work.all : 0
        Accessible.name: label.text
    }
}
