// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The questions that the window asks before something is done that cannot be undone, or that acts on another time than
// the one that is shown.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme

Item {
    id: root

    required property Session session
    property ClusterOpener opener: null  // needed for Reset and Delete

    function askWipe(name: string) { members.askWipe(name) }
    function askRemove(name: string) { members.askRemove(name) }
    function askDelete() { deleteDialog.open() }
    // A revision that is unknown, or one in the past, does not prove that the store is empty.
    function askReset() {
        if (session.summary.hasRevision && session.summary.revision === 1 && !session.player.past)
            opener.resetCluster()
        else
            resetDialog.open()
    }

    Connections {
        target: root.session.actions
        function onPastActionAsked(command: string) {
            pastDialog.command = command
            pastDialog.open()
        }
    }
    WorkDialog { objectName: "work"; work: root.session.actions.work }
    Dialog {
        id: pastDialog
        title: qsTr("Return to the present first?")
        body: qsTr("You are viewing the past, which cannot be changed. This action will apply to the live cluster.")
        yes: qsTr("Go to now and continue")
        onAccepted: root.session.actions.confirmPast(true)
        onRejected: root.session.actions.confirmPast(false)
    }
    Dialog {
        id: resetDialog
        title: qsTr("Reset %1?").arg(root.session.clusterName)
        body: qsTr("All keys and logs will be deleted, and the nodes will start again empty. This cannot be undone.")
        yes: qsTr("Reset the cluster")
        danger: true
        onAccepted: root.opener.resetCluster()
    }
    Dialog {
        id: deleteDialog
        title: qsTr("Delete %1?").arg(root.session.clusterName)
        body: qsTr("The nodes will stop, and all of the cluster’s files will be deleted. This cannot be undone.")
        yes: qsTr("Delete the cluster")
        danger: true
        onAccepted: root.opener.deleteCluster()
    }
    MemberQuestions { id: members; session: root.session }
}
