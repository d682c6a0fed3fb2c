// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineScreen replaces a workspace that the open files cannot fill, and says why.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property OfflineSource source
    required property WorkspaceNavigator navigator
    property bool replaying: false  // the store is unloaded while the whole WAL is replayed
    readonly property bool forCluster: navigator.current === WorkspaceNavigator.PostMortem
    readonly property bool walOnly: source.kind === OfflineSource.WalFolder
    readonly property bool restorable: forCluster && source.kind === OfflineSource.SnapshotFile && source.readable
    signal openRequested()
    signal restoreRequested()

    function title(): string {
        if (forCluster)
            return qsTr("No cluster is running")
        if (walOnly)
            return qsTr("There is no database")
        if (replaying)
            return qsTr("Replaying the WAL…")
        return source.state === OfflineSource.Failed ? qsTr("The keys could not be read") : qsTr("Loading was canceled")
    }
    function explanation(): string {
        if (walOnly)
            return qsTr("This folder contains only WAL segments. Open a data directory for keys and a post-mortem.")
        if (forCluster)
            return qsTr("This file contains keys and their history, but no Raft log.")
        return replaying ? qsTr("Keys appear as soon as the database is indexed.") : ""
    }

    objectName: "offlineScreen"

    Column {
        anchors.centerIn: parent
        width: Math.min(parent.width - 4 * Theme.gapLarge, 560 * Theme.u)
        spacing: Theme.gapLarge

        EmptyState {
            width: parent.width
            title: root.title()
            text: root.explanation()
        }
        Row {
            anchors.horizontalCenter: parent.horizontalCenter
            spacing: Theme.gap

            PushButton {
                objectName: "restoreSnapshot"
                visible: root.restorable
                primary: true
                text: qsTr("Start a cluster from this snapshot…")
                onClicked: root.restoreRequested()
            }
            PushButton {
                visible: root.forCluster || root.walOnly
                text: root.walOnly ? qsTr("Show the WAL") : qsTr("Browse keys")
                onClicked: root.navigator.show(root.walOnly ? WorkspaceNavigator.Wal : WorkspaceNavigator.Keys)
            }
            PushButton {
                visible: root.forCluster || !root.replaying
                text: qsTr("Open…")
                onClicked: root.openRequested()
            }
        }
    }
}
