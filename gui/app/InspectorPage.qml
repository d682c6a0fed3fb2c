// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The place of one panel. It is made when it is first seen.
import QtQuick
import Raftarium.Models
import Raftarium.Widgets

Item {
    id: root

    required property Session session
    property Component panel
    property bool asksCluster: false  // reads from the running members what they do not report
    readonly property var shown: loader.item
    readonly property bool replays: shown?.replays ?? false  // it can show a recording
    readonly property bool missing: asksCluster && session.phase === Session.Replay && !replays

    clip: true
    onVisibleChanged: if (visible) loader.active = true
    Component.onCompleted: loader.active = visible

    Loader {
        id: loader
        anchors.fill: parent
        active: false
        visible: !root.missing
        sourceComponent: root.panel
    }
    EmptyState {
        anchors.centerIn: parent
        visible: root.missing
        title: qsTr("This is a recording")
        text: qsTr("A recording contains what the nodes reported: elections, messages, log entries and key changes. The store, watches and files are available only while a cluster is open.")
    }
}
