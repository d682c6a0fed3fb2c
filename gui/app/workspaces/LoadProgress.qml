// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LoadProgress shows how far files have been loaded or replayed, with a button to cancel or resume the work.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Row {
    id: root

    required property Session session
    property bool compact: false
    readonly property OfflineSource source: session.offline
    readonly property EntryOutcomes outcomes: session.links.outcomes
    readonly property bool loading: source.state === OfflineSource.Loading
    readonly property bool replaying: !loading && (outcomes?.loading ?? false)
    readonly property bool working: loading || replaying
    readonly property bool sourceCanceled: source.state === OfflineSource.Canceled
    readonly property bool canceled: !working && (sourceCanceled || (outcomes?.canceled ?? false))
    readonly property real fraction: loading ? source.progress : outcomes?.progress ?? 0

    function trigger() {
        if (loading)
            source.cancel()
        else if (replaying)
            outcomes.cancel()
        else if (sourceCanceled)
            source.resume()
        else if (canceled)
            outcomes.resume()
        else
            outcomes.replayWholeLog()
    }

    visible: working || canceled || (outcomes?.limited ?? false)
    spacing: Theme.gap

    TextLabel {
        id: label
        anchors.verticalCenter: parent.verticalCenter
        visible: !root.compact && (root.working || root.canceled)
        text: root.loading ? root.source.progressText
            : root.replaying ? qsTr("Replaying the WAL…") : qsTr("Loading was canceled.")
        quiet: true
        font.pixelSize: Theme.smallSize
    }
    ProgressTrack {
        anchors.verticalCenter: parent.verticalCenter
        visible: root.working
        width: (root.compact ? 70 : 120) * Theme.u
        fraction: root.fraction
        Accessible.name: label.text
    }
    PushButton {
        objectName: "loadButton"
        small: true
        text: root.working ? qsTr("Cancel") : root.canceled ? qsTr("Resume") : qsTr("Replay the whole WAL")
        hint: root.working || root.canceled ? ""
            : qsTr("Find the exact revisions of older entries. To save memory, keys are unavailable during the replay.")
        onClicked: root.trigger()
    }
}
