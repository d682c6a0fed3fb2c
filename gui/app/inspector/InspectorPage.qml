// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The place of one panel. It is made when it is first seen.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property Component panel
    property bool asksCluster: false  // reads from the running members what they do not report
    property string workspace         // that shows the same content at full size; empty if there is none
    readonly property var shown: loader.item
    readonly property bool replays: shown?.replays ?? false  // it can show a recording
    readonly property bool missing: asksCluster && session.phase === Session.Replay && !replays

    clip: true

    SessionLoader {
        id: loader
        session: root.session
        anchors.fill: parent
        anchors.bottomMargin: expand.visible ? expand.height + Theme.gapSmall : 0
        needed: root.visible
        visible: !root.missing
        sourceComponent: root.panel
    }
    // qmllint disable unqualified
    LazyLoader {
        id: expand
        anchors.right: parent.right
        anchors.bottom: parent.bottom
        height: Theme.smallSize + Theme.gap
        visible: root.workspace.length > 0
        needed: visible
        sourceComponent: PushButton {
            objectName: `expand-${root.workspace}`
            small: true
            plain: true
            text: root.workspace === "keys" ? qsTr("Open in the Keys workspace ↗") : qsTr("Open in the WAL workspace ↗")
            onClicked: root.session.selection.openWorkspace(root.workspace)
        }
    }
    LazyLoader {
        anchors.fill: parent
        visible: root.missing
        needed: visible
        sourceComponent: Item {
            EmptyState {
                anchors.centerIn: parent
                title: qsTr("This is a recording")
                text: qsTr("A recording contains what the nodes reported: elections, messages, log entries and key changes. The store, watches and files are available only while a cluster is open.")
            }
        }
    }
    // qmllint enable unqualified
}
