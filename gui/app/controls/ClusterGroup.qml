// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Members that come, and a copy that goes its own way from here.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

ControlGroup {
    id: root

    required property Session session
    property string whyNoFork

    title: qsTr("Cluster")
    summary: qsTr("%n node(s)", "", session.roster.names.length)
    unfolded: false

    Row {
        width: parent.width
        spacing: Theme.gapSmall
        enabled: root.session.roster.names.length < 9 && !root.session.actions.busy && !root.session.api.readOnly
        PushButton { width: (parent.width - parent.spacing) / 2; text: qsTr("+ Voter"); hint: qsTr("Add a voting member"); onClicked: root.session.actions.addNode(false) }
        PushButton { width: (parent.width - parent.spacing) / 2; text: qsTr("+ Learner"); hint: qsTr("Add a member that receives the log but cannot vote yet"); onClicked: root.session.actions.addNode(true) }
    }
    PushButton {
        width: parent.width
        enabled: !root.session.actions.busy && root.whyNoFork.length === 0
        text: qsTr("Fork this cluster")
        hint: qsTr("Copy the current data into a second cluster and show both clusters side by side")
        onClicked: root.session.actions.fork()
    }
    Footnote { text: root.whyNoFork }
    Toggle {
        width: parent.width
        visible: root.session.actions.copyName.length > 0
        text: qsTr("Mirror actions to %1").arg(root.session.actions.copyName)
        checked: root.session.actions.both
        onToggled: {
            root.session.actions.both = checked
            checked = Qt.binding(() => root.session.actions.both)
        }
    }
}
