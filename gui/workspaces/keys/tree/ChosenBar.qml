// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This bar offers the actions on the checked keys. Each write asks for confirmation.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Keys
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Rectangle {
    id: root

    required property Session session
    required property KeyTree tree
    required property KeyActs acts
    required property real asOf    // 0: now
    required property real newest  // revision
    readonly property real count: tree.chosenKeys

    implicitHeight: buttons.height + 2 * Theme.gapSmall
    radius: Theme.radiusSmall + 2
    color: Theme.color.hover
    border.width: 1
    border.color: Theme.color.strongLine

    TextLabel {
        id: number
        x: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        text: qsTr("%Ln selected", "", root.count)
        font.weight: Font.DemiBold
    }
    component Act: PushButton { width: contentItem.implicitWidth + 2 * Theme.gap }  // so that all stand in one row
    Flow {
        id: buttons
        anchors.left: number.right
        anchors.leftMargin: Theme.gap
        anchors.right: none.left
        anchors.rightMargin: Theme.gapSmall
        anchors.verticalCenter: parent.verticalCenter
        layoutDirection: Qt.RightToLeft
        spacing: Theme.gapSmall
        WriteButton {
            width: contentItem.implicitWidth + 2 * Theme.gap
            session: root.session
            text: qsTr("Delete %Ln…", "", root.count)
            danger: true
            available: root.session.api.reachable
            onClicked: deleteDialog.ask()
        }
        WriteButton {
            width: contentItem.implicitWidth + 2 * Theme.gap
            session: root.session
            visible: root.asOf > 0
            text: qsTr("Restore to revision %1…").arg(String(root.asOf))
            available: root.session.api.reachable
            onClicked: backDialog.ask()
        }
        Act { text: qsTr("Copy to…"); onClicked: copyDialog.ask() }
        Act { text: qsTr("Export…"); onClicked: exportDialog.ask(root.acts.suggestFile()) }
    }
    IconButton {
        id: none
        anchors { right: parent.right; rightMargin: 2; verticalCenter: parent.verticalCenter }
        text: "✕"
        hint: qsTr("Clear selection")
        onClicked: root.tree.chooseNone()
    }

    Dialog {
        id: deleteDialog
        title: qsTr("Delete %Ln keys?", "", root.count)
        yes: qsTr("Delete")
        danger: true
        concerned: root.count
        onAccepted: {
            root.acts.act()
            root.tree.chooseNone()
        }
        function ask() {
            body = qsTr("The keys are deleted atomically, and only if none of them has changed since revision %1. "
                + "Their history remains readable until the store is compacted.").arg(String(root.newest))
            command = root.acts.deleteChosen(root.tree, root.newest)
            open()
        }
    }
    Dialog {
        id: backDialog
        title: qsTr("Restore these keys to revision %1?").arg(String(root.asOf))
        body: qsTr("Keys changed since then get their old values back, deleted keys are recreated, and keys created "
            + "since then are deleted. Unchanged keys are left as they are.")
        yes: qsTr("Restore")
        ready: !planned.task.running
        danger: true
        concerned: root.count
        onAccepted: {
            root.acts.act()
            root.tree.chooseNone()
        }
        function ask() {
            command = root.acts.putBackChosen(root.tree, root.asOf, root.newest)
            planned.previewChosen(root.tree, root.asOf)
            open()
        }
        RestorePreview {
            recovery: ChangeRecovery { id: planned }
        }
    }
    ExportDialog {
        id: exportDialog
        title: qsTr("Export %Ln keys", "", root.count)
        body: root.asOf > 0 ? qsTr("Exports the keys as of revision %1.").arg(String(root.asOf)) : ""
        onAccepted: {
            root.acts.format = format
            root.acts.exportChosen(root.tree, root.asOf, file)
            progress.open()
        }
    }
    Dialog {
        id: copyDialog
        property string chosen
        title: qsTr("Copy %Ln keys to another cluster", "", root.count)
        body: root.acts.clusters.length === 0
            ? qsTr("No other cluster is running. Start another cluster and try again.") : ""
        yes: root.acts.clusters.length === 0 ? "" : qsTr("Copy")
        ready: chosen.length > 0
        onAccepted: {
            root.acts.copyChosen(root.tree, root.asOf, chosen, overwrite.checked)
            progress.open()
        }
        function ask() {
            chosen = ""
            overwrite.checked = false
            open()
            root.acts.findClusters()
        }
        Connections {
            target: root.acts
            function onClustersChanged() {
                if (root.acts.clusters.length === 1)
                    copyDialog.chosen = root.acts.clusters[0]
            }
        }
        Repeater {
            model: root.acts.clusters
            PushButton {
                required property string modelData
                width: parent ? parent.width : 0
                text: modelData
                isData: true
                checked: copyDialog.chosen === modelData
                onClicked: copyDialog.chosen = modelData
            }
        }
        OverwriteSwitch {
            id: overwrite
            width: parent.width
            visible: root.acts.clusters.length > 0
        }
    }
    ExportProgress {
        id: progress
        acts: root.acts
    }
}
