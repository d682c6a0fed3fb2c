// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Asks before a learner is added to a cluster of others, and what is to become of one that was left there.
import QtQuick
import Raftarium.App
import Raftarium.Theme

Dialog {
    id: root

    property ClusterVisit visit: null

    title: visit?.title ?? ""
    body: visit?.body ?? ""
    yes: visit?.yes ?? ""
    onAccepted: visit?.accept()
    onRejected: visit?.decline()

    PushButton {
        visible: text.length > 0
        text: root.visit?.other ?? ""
        onClicked: {
            root.answered = true
            root.close()
            root.visit.acceptOther()
        }
    }
    Connections {
        target: root.visit
        function onAsked() { root.open() }
    }
}
