// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScanPrompt asks before all versions are read from a remote cluster.
import QtQuick
import Raftarium.Keys
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property HistorySource store

    visible: store.needsScan
    spacing: Theme.gapLarge

    EmptyState {
        anchors.horizontalCenter: parent.horizontalCenter
        width: Math.min(root.width - 2 * Theme.gapLarge, 560 * Theme.u)
        title: qsTr("The keys have not been scanned")
        text: qsTr("A scan reads every stored version at up to 20 MiB per second, and etcd delays writes while it "
            + "reads its history. On a busy cluster, open a snapshot instead.")
    }
    PushButton {
        anchors.horizontalCenter: parent.horizontalCenter
        text: qsTr("Scan")
        primary: true
        enabled: root.store.source.ready && !root.store.task.running
        onClicked: root.store.refresh()
    }
}
