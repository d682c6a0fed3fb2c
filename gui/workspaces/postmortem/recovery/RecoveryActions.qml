// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecoveryActions has the buttons that open the selected member, and those that use the selected option's data.
import QtQuick
import Raftarium.Models
import Raftarium.PostMortem
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property PostMortem postMortem
    required property bool compact
    readonly property ProgressTask task: postMortem.clusterCopy
    readonly property real buttonHeight: Math.round(Theme.controlHeight * (compact ? 0.85 : 1))
    readonly property real buttonWidth: (width - 2 * Theme.gap) / 3
    readonly property string revision: postMortem.plan.revision
    readonly property string promise: revision.length > 0
        ? qsTr("Runs Raftarium’s node at revision %1, so it does not prove that etcd will start.").arg(revision)
        : qsTr("Runs Raftarium’s node, so it does not prove that etcd will start.")

    spacing: 6 * Theme.u

    ErrorBox {
        objectName: "copyError"
        width: root.width
        visible: root.task.error.length > 0
        text: qsTr("Cannot create the cluster")
        server: root.task.error
        retryText: qsTr("Examine again")
        onAgain: root.postMortem.examine()
    }
    Row {
        spacing: Theme.gap

        PushButton {
            objectName: "browseKeys"
            width: root.buttonWidth
            height: root.buttonHeight
            letters: Theme.smallSize
            text: qsTr("Browse keys")
            hint: qsTr("Show the keys of %1, including the writes in its WAL").arg(root.postMortem.member.name)
            onClicked: root.postMortem.openMember("keys")
        }
        PushButton {
            objectName: "openWal"
            width: root.buttonWidth
            height: root.buttonHeight
            enabled: root.postMortem.member.hasWal
            letters: Theme.smallSize
            text: qsTr("Open WAL")
            hint: qsTr("Show the WAL records of %1").arg(root.postMortem.member.name)
            onClicked: root.postMortem.openMember("wal")
        }
        PushButton {
            objectName: "restoreKeys"
            width: root.buttonWidth
            height: root.buttonHeight
            enabled: root.postMortem.options.count > 0
            letters: Theme.smallSize
            text: qsTr("Restore…")
            hint: qsTr("Write keys from the selected option to a running cluster")
            onClicked: root.postMortem.restoreKeys()
        }
    }
    PushButton {
        id: start
        objectName: "startCopy"
        width: root.width
        height: root.buttonHeight
        visible: !root.task.running
        enabled: root.postMortem.options.count > 0
        primary: true
        letters: Theme.smallSize + 1
        text: qsTr("Start a cluster from a copy")
        onClicked: {
            const hadFocus = activeFocus
            root.postMortem.createCluster()
            if (hadFocus)
                progress.forceActiveFocus(Qt.TabFocusReason)
        }
    }
    TaskProgress {
        id: progress
        width: root.width
        task: root.task
        text: qsTr("Copying the data into a new cluster…")
        onVisibleChanged: if (!visible && activeFocus) start.forceActiveFocus(Qt.TabFocusReason)
    }
    SmallText {
        width: root.width
        visible: start.enabled
        horizontalAlignment: Text.AlignHCenter
        text: root.promise
        wrapMode: Text.Wrap
        quiet: true
        font.pixelSize: Theme.smallSize - 1
    }
}
