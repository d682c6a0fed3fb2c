// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How far the learner's log has come on its way to a vote: etcd wants nine tenths of the leader's. If the cluster refused
// it, the reason stands here, in words and as the server said it.
import QtQuick
import Raftarium.Models
import Raftarium.Panels
import Raftarium.Theme

Rectangle {
    id: root

    required property Session session
    required property MembersView view
    readonly property learnerStatus learner: view.learner
    readonly property bool known: learner.name.length > 0 && learner.last > 0  // there is one, and the leader tells how far it is
    readonly property changeRefusal refusal: view.refusal
    readonly property bool refused: refusal.ofLearner
    readonly property bool waits: view.waiting.length > 0
    readonly property color ink: refused ? Theme.color.danger : learner.ready ? Theme.color.accent : Theme.color.text

    implicitHeight: content.height + 2 * Theme.gapLarge
    radius: Theme.radiusSmall
    color: refused ? Qt.alpha(Theme.color.danger, 0.06) : "transparent"
    border.width: 1
    border.color: refused ? Theme.color.danger : Theme.color.strongLine

    Column {
        id: content
        x: Theme.gapLarge
        y: Theme.gapLarge
        width: parent.width - 2 * x
        spacing: Theme.gap

        Item {
            width: parent.width
            height: titleLabel.height
            TextLabel {
                id: titleLabel
                width: parent.width - figures.width - Theme.gap
                text: root.refused ? root.refusal.title : root.learner.ready ? qsTr("%1 can be promoted").arg(root.learner.name) : qsTr("%1 is catching up").arg(root.learner.name)
                color: root.ink
                font.weight: Font.DemiBold
                wrapMode: Text.Wrap
            }
            TextLabel {
                id: figures
                anchors.right: parent.right
                text: qsTr("%1 of %2").arg(root.learner.match).arg(root.learner.last)
                fixed: true
            }
        }
        Item {
            width: parent.width
            height: 22 * Theme.u + needs.height
            Accessible.role: Accessible.ProgressBar
            Accessible.name: qsTr("%1 has %2 of %3 entries and needs %4 to be promoted").arg(root.learner.name).arg(root.learner.match).arg(root.learner.last).arg(root.learner.needed)
            Rectangle {
                y: 6 * Theme.u
                width: parent.width
                height: 9 * Theme.u
                radius: height / 2
                color: Theme.color.track
                Rectangle {
                    width: parent.width * (root.learner.share)
                    height: parent.height
                    radius: parent.radius
                    color: root.learner.ready ? Theme.color.accent : Theme.color.text
                }
            }
            Rectangle {
                id: mark
                x: parent.width * (root.learner.mark) - width / 2
                width: 2.5 * Theme.u
                height: 21 * Theme.u
                color: root.ink
            }
            TextLabel {
                id: needs
                x: Math.max(0, Math.min(parent.width - width, mark.x - width + Theme.gap))
                y: mark.height
                text: qsTr("needs %1 (90%)").arg(root.learner.needed)
                color: root.ink
                font.pixelSize: Theme.smallSize
            }
        }
        TextLabel { width: parent.width; visible: root.refused && text.length > 0; text: root.refusal.reason; wrapMode: Text.Wrap }
        TextLabel {
            width: parent.width
            visible: root.refused && text.length > 0
            text: root.refusal.server
            isData: true
            fixed: true
            wrapMode: Text.Wrap
            font.pixelSize: Theme.smallSize
        }
        Flow {
            width: parent.width
            spacing: Theme.gap
            visible: root.session.controllable
            enabled: !root.session.api.readOnly
            PushButton {
                visible: !root.waits && !root.learner.ready
                primary: true
                text: qsTr("Promote %1 when ready").arg(root.learner.name)
                hint: qsTr("Wait until the learner has 90% of the log, then promote the learner to voter")
                onClicked: root.view.promoteWhenReady(root.learner.name)
            }
            PushButton {
                visible: !root.waits
                primary: root.learner.ready
                text: qsTr("Promote now")
                onClicked: root.view.promote(root.learner.name)
            }
            PushButton { visible: root.waits; text: qsTr("Cancel"); onClicked: root.view.cancelPromotion() }
            TextLabel { height: Theme.controlHeight; visible: root.waits; text: root.view.waitingText; quiet: true }
        }
    }
}
