// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The questions that the window asks before something is done that cannot be undone, or that acts on another time than
// the one that is shown.
import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme

Item {
    id: root

    required property Session session

    function askWipe(name: string) { members.askWipe(name) }
    function askRemove(name: string) { members.askRemove(name) }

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
        title: qsTr("Return to live first?")
        body: qsTr("You are viewing the past, which cannot be changed. This action will apply to the live cluster.")
        yes: qsTr("Go live and continue")
        onAccepted: root.session.actions.confirmPast(true)
        onRejected: root.session.actions.confirmPast(false)
    }
    MemberQuestions { id: members; session: root.session }
}
