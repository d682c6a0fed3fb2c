// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Of a member that does not lead: whom it follows, when that one was last heard of, and when it would call an election.
import QtQuick
import Raftarium.Panels
import Raftarium.Theme

Column {
    id: root

    required property NodeView view
    readonly property var following: view.following
    readonly property real labels: Math.min(9 * Theme.bodySize, width * 0.36)

    spacing: Theme.gapSmall

    Row {
        TextLabel { width: root.labels; text: qsTr("leader"); quiet: true }
        TextLabel {
            text: root.following.leader ? root.following.leader : qsTr("unknown")
            isData: (root.following.leader ?? "").length > 0
            font.weight: isData ? Font.DemiBold : Font.Normal
        }
    }
    Row {
        visible: (root.following.heard ?? "").length > 0
        TextLabel { width: root.labels; text: qsTr("last contact"); quiet: true }
        TextLabel { text: root.following.heard ?? "" }
    }
    Row {
        visible: (root.following.deadline ?? "").length > 0
        width: root.width
        TextLabel { width: root.labels; text: qsTr("election"); quiet: true }
        Column {
            width: parent.width - root.labels
            spacing: Theme.gapSmall
            TextLabel { width: parent.width; text: root.following.deadline ?? ""; wrapMode: Text.Wrap }
            Rectangle {
                visible: root.following.share !== undefined
                width: parent.width
                height: 6 * Theme.u
                radius: height / 2
                color: Theme.color.ringTrack
                Rectangle {
                    width: parent.width * (root.following.share ?? 0)
                    height: parent.height
                    radius: parent.radius
                    color: Theme.color.ring
                }
            }
        }
    }
    TextLabel {
        width: parent.width
        visible: text.length > 0
        text: root.following.votes ?? ""
        wrapMode: Text.Wrap
    }
}
