// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Members that come, and a copy that goes its own way from here.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

ControlGroup {
    id: root

    required property Session session

    title: qsTr("Cluster")
    summary: qsTr("%n node(s)", "", session.roster.names.length)
    unfolded: false

    Row {
        width: parent.width
        spacing: Theme.gapSmall
        enabled: root.session.roster.names.length < 9 && !root.session.actions.busy && !root.session.api.readOnly
        PushButton { width: (parent.width - parent.spacing) / 2; text: qsTr("+ Voter"); hint: qsTr("Adds a node that votes"); onClicked: root.session.actions.addNode(false) }
        PushButton { width: (parent.width - parent.spacing) / 2; text: qsTr("+ Learner"); hint: qsTr("Adds a node that gets the log and has no vote yet"); onClicked: root.session.actions.addNode(true) }
    }
    PushButton {
        width: parent.width
        enabled: !root.session.actions.busy
        text: qsTr("Run a copy from here")
        hint: qsTr("Copies all data at this moment into a second cluster, which opens beside this one")
        onClicked: root.session.actions.fork()
    }
    Toggle {
        width: parent.width
        visible: root.session.actions.copyName.length > 0
        text: qsTr("Do the same to %1").arg(root.session.actions.copyName)
        checked: root.session.actions.both
        onToggled: {
            root.session.actions.both = checked
            checked = Qt.binding(() => root.session.actions.both)
        }
    }
}
