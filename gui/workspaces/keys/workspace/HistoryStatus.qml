// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryStatus shows the progress of reading the history, or why it stopped.
import QtQuick
import QtQuick.Layouts
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

RowLayout {
    id: root

    required property HistorySource store
    property bool outdated: false
    readonly property ProgressTask task: store.task
    readonly property bool stopped: task.canceled || task.error.length > 0
    readonly property bool slow: task.running && delay.elapsed

    visible: slow || stopped || outdated
    spacing: Theme.gap

    Timer {
        id: delay
        property bool elapsed: false
        interval: 400
        repeat: true
        running: root.task.running
        onRunningChanged: elapsed = false
        onTriggered: elapsed = true
    }
    SmallText {
        Layout.fillWidth: true
        text: root.slow ? (root.store.walPending ? qsTr("Reading the WAL…") : qsTr("Reading all versions…"))
            : root.task.canceled ? qsTr("Reading was canceled, so versions may be missing.")
            : root.task.error || qsTr("This shows the store as of revision %1.").arg(String(root.store.revision))
        color: root.stopped ? Theme.color.warning : Theme.color.dim
        wrapMode: Text.Wrap
    }
    ProgressTrack {
        Layout.preferredWidth: 140 * Theme.u
        visible: root.slow
        fraction: root.task.progress
    }
    PushButton {
        small: true
        text: root.slow ? qsTr("Cancel") : root.stopped ? qsTr("Try again")
            : root.store.source.remote ? qsTr("Scan again") : qsTr("Refresh")
        onClicked: root.slow ? root.task.cancel() : root.store.refresh()
    }
}
