// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Members tab: who votes and what a majority is, the change that is under way, and all that changes the members.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Widgets

Item {
    id: root

    required property Session session

    MembersView { id: members; session: root.session; active: root.visible }

    EmptyState {
        anchors.centerIn: parent
        visible: members.rows.count === 0
        title: root.session.summary.membersUnknown ? qsTr("The members are unknown") : qsTr("No members yet")
        text: root.session.summary.membersUnknown
            ? qsTr("To list the members, connect directly instead of through a proxy, or sign in as root.")
            : qsTr("Members appear here as soon as a node reports its status.")
    }
    PanelScroll {
        anchors.fill: parent
        visible: members.rows.count > 0

        VoterGroups { width: parent.width; view: members }
        Column {
            width: parent.width
            TableHead {
                id: head
                width: parent.width
                columns: [
                    {title: qsTr("Name"), width: 76}, {title: qsTr("Role")}, {title: qsTr("Last heard"), width: 76, from: 480},
                    {title: qsTr("Version"), width: 64, from: 510}, {title: qsTr("Store"), width: 58, right: true, from: 400},
                    {title: qsTr("Raft index"), width: 66, right: true}, {title: qsTr("ID"), width: 144, right: true, from: 690}, {title: "", width: 32}]
            }
            Repeater {
                model: members.rows
                MemberRow {
                    width: parent.width
                    session: root.session
                    view: members
                    places: head.places
                    onMoveAsked: name => moveDialog.ask(name)
                    onRemoveAsked: name => questions.askRemove(name)
                }
            }
        }
        LearnerBox { id: learner; width: parent.width; visible: known; session: root.session; view: members }
        RefusalBox { width: parent.width; visible: refused && !(learner.known && learner.refused); view: members }
        AddMembers { width: parent.width; visible: root.session.controllable; session: root.session; view: members }
        CertificateLines { width: parent.width; visible: known; session: root.session; active: root.visible }
    }
    MemberQuestions { id: questions; session: root.session }
    PeerPortDialog { id: moveDialog; view: members }
}
