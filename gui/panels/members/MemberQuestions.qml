// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The questions before a member loses its data, or is taken out of the cluster.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session

    function askWipe(name: string) {
        wipeDialog.node = name
        wipeDialog.open()
    }
    function askRemove(name: string) {
        removeDialog.node = name
        removeDialog.open()
    }

    Dialog {
        id: wipeDialog
        property string node
        title: qsTr("Wipe %1?").arg(node)
        body: root.session.roster.names.length > 1
              ? qsTr("This deletes the node’s data directory, including its log, vote and keys. The node then rejoins as a new, empty member and catches up with the cluster. This cannot be undone.")
              : qsTr("This deletes the node’s data directory, including its log, vote and keys. This cannot be undone.")
        command: node.length > 0 ? root.session.actions.nodeCommand(Actions.Wipe, node) : ""
        yes: qsTr("Wipe")
        danger: true
        onAccepted: root.session.actions.node(Actions.Wipe, node)
    }
    Dialog {
        id: removeDialog
        property string node
        title: qsTr("Remove %1 from the cluster?").arg(node)
        body: qsTr("The node will be stopped and its data deleted. The other members will keep running. This cannot be undone, but you can add a new node later.")
        command: node.length > 0 ? root.session.actions.nodeCommand(Actions.Remove, node) : ""
        yes: qsTr("Remove")
        danger: true
        onAccepted: root.session.actions.node(Actions.Remove, node)
    }
}
