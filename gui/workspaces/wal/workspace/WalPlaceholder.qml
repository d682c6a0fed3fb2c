// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalPlaceholder takes the place of the panes while there are no records, and says why.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Wal
import Raftarium.Widgets

Card {
    id: root

    required property Session session
    required property WalModel log
    // A local node always has a WAL folder, so a running node without one is remote.
    readonly property bool remote: session.phase === Session.Live && log.member.length > 0
    readonly property bool loading: log.any ? log.reading : session.phase === Session.Opening
    readonly property var message: {
        if (log.any)
            return [qsTr("No WAL records"), log.error]
        if (session.phase === Session.Replay)
            return [qsTr("A recording has no WAL"),
                    qsTr("Recordings do not include WAL files. Open the cluster or a WAL folder to view them.")]
        if (session.phase === Session.Offline && session.offline.path.length > 0)
            return [qsTr("A snapshot has no WAL"),
                    qsTr("A snapshot file holds only the keys. Open a member’s data directory to view its WAL.")]
        if (remote)
            return [qsTr("The WAL of a remote member cannot be read"),
                    qsTr("etcd’s client API does not provide the WAL. Copy a member’s data directory to this machine "
                        + "and open it, or join the cluster as a learner and view the learner’s WAL.")]
        if (log.member.length > 0)
            return [qsTr("No files here"),
                    qsTr("This node has been removed, or its files are not on this machine. "
                        + "To view a different WAL, open its folder.")]
        return [qsTr("No WAL is open"), qsTr("Start a cluster, or open a data directory of Raftarium or etcd.")]
    }

    signal openRequested()

    LoadingRows {
        x: Theme.gapLarge
        y: Theme.gapLarge
        width: root.width - 2 * x
        visible: root.loading
    }
    Column {
        anchors.centerIn: parent
        width: Math.min(root.width, 560 * Theme.u)
        visible: !root.loading
        spacing: Theme.gapLarge

        EmptyState {
            anchors.horizontalCenter: parent.horizontalCenter
            title: root.message[0]
            text: root.message[1]
        }
        PushButton {
            anchors.horizontalCenter: parent.horizontalCenter
            primary: true
            text: qsTr("Open folder…")
            onClicked: root.openRequested()
        }
    }
}
