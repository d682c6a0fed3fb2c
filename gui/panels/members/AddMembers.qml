// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// New members. What cannot be added now says why.
import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme
import Raftarium.Widgets

Column {
    id: root

    required property Session session
    required property MembersView view
    readonly property string why: view.whyNoVoter.length > 0 ? view.whyNoVoter : view.whyNoLearner
    // An action that waits for the paused cluster must not block another one.
    readonly property bool changing: session.actions.busy && !session.time.showsPausedCluster
                                     && !session.rewind.continuesFromHere

    spacing: Theme.gap

    Flow {
        width: parent.width
        spacing: Theme.gap
        PushButton {
            enabled: root.view.whyNoLearner.length === 0 && !root.changing
            text: qsTr("Add a learner")
            hint: qsTr("A learner replicates the log but cannot vote until it is promoted to voter")
            onClicked: root.view.add(true)
        }
        PushButton {
            enabled: root.view.whyNoVoter.length === 0 && !root.changing
            text: qsTr("Add a voter")
            hint: qsTr("A new voter counts toward the quorum immediately, even before it has caught up")
            onClicked: root.view.add(false)
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.changing ? qsTr("A membership change is in progress.") : root.why
        quiet: true
        wrapMode: Text.Wrap
        font.pixelSize: Theme.smallSize
    }
    NowNote { width: parent.width; session: root.session; rewinds: true }
}
