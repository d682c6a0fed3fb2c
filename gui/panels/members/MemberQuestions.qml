// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The questions before a member loses its data, or is taken out of the cluster.
import QtQuick
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Session session
    readonly property string undoText: session.rewind.available && !session.rewind.hasCutoff
                                       ? qsTr("To undo this, go back on the timeline.") : qsTr("This cannot be undone.")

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
              ? qsTr("This deletes the node’s data directory, including its log, vote and keys. The node then rejoins "
                     + "as a new, empty member and catches up with the cluster. %1").arg(root.undoText)
              : qsTr("This deletes the node’s data directory, including its log, vote and keys. %1").arg(root.undoText)
        command: node.length > 0 ? root.session.actions.nodeCommand(Actions.Wipe, node) : ""
        yes: qsTr("Wipe")
        danger: true
        onAccepted: root.session.actions.node(Actions.Wipe, node)
    }
    Dialog {
        id: removeDialog
        property string node
        title: qsTr("Remove %1 from the cluster?").arg(node)
        body: qsTr("The node will be stopped and its data deleted. The other members will keep running, and you "
                   + "can add a new node later. %1").arg(root.undoText)
        command: node.length > 0 ? root.session.actions.nodeCommand(Actions.Remove, node) : ""
        yes: qsTr("Remove")
        danger: true
        onAccepted: root.session.actions.node(Actions.Remove, node)
    }
}
