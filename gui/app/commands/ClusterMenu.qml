// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This menu opens from the cluster's name. It acts on the whole cluster, and opens others.

pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

PopupMenu {
    id: root

    required property Session session
    required property ClusterOpener opener
    required property RemoteAccess rights
    property bool freePlay: true  // an exercise's cluster cannot be reset or deleted
    property bool temporary: false  // nor can the copy of a lesson's cluster
    readonly property ClusterCapabilities can: ClusterCapabilities { session: root.session }
    readonly property BranchMenu branchMenu: BranchMenu { parent: root.parent; session: root.session }
    readonly property bool isLocal: session.controllable && !can.remote
    readonly property int nodes: session.roster.names.length
    readonly property bool isOff: nodes > 0 && session.summary.stoppedNodes >= nodes
    readonly property bool canGrow: isLocal && !isOff && nodes < 9
    signal openAsked(int page)
    signal snapshotAsked()
    signal situationRequested()
    signal writingAsked()
    signal resetRequested()
    signal deleteRequested()

    MenuEntry {
        offered: root.isLocal && root.freePlay && !root.temporary
        text: qsTr("Reset")
        hint: qsTr("Start again with empty nodes, under the same name")
        onChosen: root.resetRequested()
    }
    MenuEntry {
        offered: root.isLocal && !root.isOff
        text: qsTr("Power off")
        hint: qsTr("Kill all nodes at once. Unless the cluster has etcd nodes, whatever is not synced to disk is lost.")
        onChosen: root.session.actions.powerOff()
    }
    MenuEntry {
        offered: root.isLocal && root.isOff
        text: qsTr("Power on")
        onChosen: root.session.actions.powerOn()
    }
    MenuEntry {
        offered: root.canGrow
        text: qsTr("Add node")
        onChosen: root.session.actions.addNode(false)
    }
    MenuEntry {
        offered: root.canGrow
        text: qsTr("Add learner")
        hint: qsTr("Add a member that receives the log but cannot vote yet")
        onChosen: root.session.actions.addNode(true)
    }
    MenuEntry {
        offered: root.isLocal && !root.session.rewind.available && root.can.whyNoFork.length === 0
        text: qsTr("Fork this cluster")
        hint: qsTr("Copy the current data into a second cluster and show both clusters side by side")
        onChosen: root.session.actions.fork()
    }
    MenuEntry {
        offered: root.session.actions.copyName.length > 0
        text: qsTr("Mirror actions to %1").arg(root.session.actions.copyName)
        ticked: root.session.actions.both
        onChosen: root.session.actions.both = !root.session.actions.both
    }
    PopupMenu {
        id: branchesMenu
        title: qsTr("Branches")
        offered: count > 0

        Instantiator {
            model: root.session.branches.rows
            delegate: MenuEntry {
                required property branchRow row

                text: row.title
                isData: true
                onTriggered: root.branchMenu.show(row.number)
            }
            onObjectAdded: (index, object) => branchesMenu.insertItem(index, object as MenuEntry)
            onObjectRemoved: (index, object) => branchesMenu.removeItem(object as MenuEntry)
        }
    }
    MenuEntry {
        offered: root.freePlay && root.session.rewind.canSave
        text: qsTr("Save situation…")
        hint: qsTr("Save this moment in one file, which reopens paused, here or on another computer")
        onChosen: root.situationRequested()
    }
    MenuLine { visible: root.isLocal }
    MenuEntry { text: qsTr("New cluster…"); onTriggered: root.openAsked(OpenDialog.NewCluster) }
    MenuEntry { text: qsTr("Open…"); keys: "Ctrl+O"; onTriggered: root.openAsked(OpenDialog.File) }
    MenuEntry { text: qsTr("Connect to a running etcd…"); onTriggered: root.openAsked(OpenDialog.Address) }
    MenuEntry {
        offered: root.rights.guest
        text: qsTr("Disconnect")
        onTriggered: root.opener.disconnectRemote()
    }
    PopupMenu {
        id: recentMenu
        title: qsTr("Open recent")
        offered: count > 0
        Instantiator {
            model: root.opener.opened
            delegate: MenuEntry {
                required property recentItem row
                text: row.title
                isData: true
                hint: row.place !== row.title ? row.place : ""
                onTriggered: root.opener.openThing(row)
            }
            onObjectAdded: (index, object) => recentMenu.insertItem(index, object as MenuEntry)
            onObjectRemoved: (index, object) => recentMenu.removeItem(object as MenuEntry)
        }
    }
    MenuEntry {
        text: qsTr("Save a snapshot…")
        offered: root.session.controllable
        onChosen: root.snapshotAsked()
    }
    MenuEntry {
        offered: root.rights.guest
        text: qsTr("Allow writes to this cluster")
        ticked: root.rights.writes
        hint: qsTr("A remote cluster is read-only until you allow writes")
        onTriggered: root.rights.writes ? root.rights.writes = false : root.writingAsked()
    }
    MenuEntry {
        offered: root.isLocal && root.freePlay && !root.temporary
        text: qsTr("Delete…")
        danger: true
        onChosen: root.deleteRequested()
    }
}
