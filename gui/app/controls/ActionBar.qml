// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ActionBar holds the most common actions of free play. Each one works with a single click.
import QtQuick
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Row {
    id: root

    required property Session session
    property bool partitioning: false  // the next drag draws a partition
    property string shownNode  // if the view shows a single node, reads and watches go there
    property bool narrow: false
    property bool wide: false  // no button has to make way for the partition's presets
    property bool freePlay: false  // a lesson or an exercise gets fewer buttons, and Heal all starts no nodes there
    signal partitioningRequested(bool on)
    readonly property StageClients clients: session.clients
    readonly property ClusterCapabilities can: ClusterCapabilities { session: root.session }

    function isolate(node: string) {
        if (partition.Window.activeFocusItem?.parent === root)
            partition.forceActiveFocus(Qt.TabFocusReason)
        partitioningRequested(false)
        session.actions.isolate(node)
    }

    spacing: Theme.gapSmall
    Keys.onReturnPressed: (root.Window.activeFocusItem as PushButton)?.clicked()
    Accessible.role: Accessible.ToolBar
    Accessible.name: qsTr("Actions")

    Row {
        visible: !root.narrow || !root.partitioning
        spacing: root.spacing

        WriteButton {
            objectName: "barWrite"
            session: root.session
            small: root.narrow
            letters: Theme.bodySize
            text: qsTr("Write")
            purpose: qsTr("Send %1 to the leader (Shift+W)").arg(`${root.clients.key} = ${root.clients.value}`)
            onClicked: root.clients.send(StageClients.Write)
        }
        PushButton {
            objectName: "barRead"
            small: root.narrow
            letters: Theme.bodySize
            text: qsTr("Read")
            hint: qsTr("Read %1 (Shift+R). To choose the node, use its menu.").arg(root.clients.key)
            onClicked: root.clients.send(StageClients.Read, root.shownNode)
        }
        PushButton {
            objectName: "barWatch"
            small: root.narrow
            letters: Theme.bodySize
            text: qsTr("Watch")
            hint: qsTr("Watch %1 (Shift+T). To choose the node, use its menu.").arg(root.clients.key)
            onClicked: root.clients.send(StageClients.Watch, root.shownNode)
        }
        WriteButton {
            objectName: "barLock"
            visible: root.freePlay && !root.narrow
            session: root.session
            text: qsTr("Lock")
            purpose: qsTr("One client holds a lock by renewing a lease, while a second client waits for it")
            onClicked: root.clients.send(StageClients.Lock)
        }
        Item { visible: !root.narrow; width: Theme.gap; height: 1 }
        PushButton {
            objectName: "barKillLeader"
            visible: root.freePlay && !root.narrow && !root.can.remote && (root.wide || !root.partitioning)
            readonly property string leader: root.session.summary.leaderName
            enabled: leader.length > 0
            text: qsTr("Kill leader")
            hint: enabled ? qsTr("Command: %1").arg(root.session.actions.nodeCommand(Actions.Kill, leader)) : ""
            onClicked: root.session.actions.node(Actions.Kill, root.clients.leader())
        }
    }
    PushButton {
        id: partition
        objectName: "barPartition"
        visible: root.can.linkFaults && root.session.roster.names.length > 1
        small: root.narrow
        letters: Theme.bodySize
        outlined: root.partitioning
        text: qsTr("Partition")
        hint: qsTr("Drag a line between nodes (P)")
        onClicked: root.partitioningRequested(!root.partitioning)
    }
    PushButton {
        objectName: "barIsolateLeader"
        visible: root.partitioning
        enabled: root.session.summary.leaderName.length > 0
        small: root.narrow
        letters: Theme.bodySize
        text: qsTr("Isolate the leader")
        onClicked: root.isolate(root.clients.leader())
    }
    PushButton {
        visible: root.partitioning
        small: root.narrow
        letters: Theme.bodySize
        text: qsTr("Isolate a follower")
        onClicked: root.isolate(root.clients.follower())
    }
    PushButton {
        objectName: "barHeal"
        visible: !root.partitioning && (root.session.summary.healable || root.session.summary.faultyDisks.length > 0
                                        || (root.freePlay && root.session.summary.stoppedNodes > 0))
        small: root.narrow
        letters: Theme.bodySize
        text: qsTr("Heal all")
        hint: root.freePlay ? qsTr("Remove all network and disk faults, and bring back every node")
                            : qsTr("Remove all network and disk faults")
        onClicked: root.session.actions.healEverything(root.freePlay)
    }
}
