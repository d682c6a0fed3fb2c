// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonValues shows the values that a lesson has named so far.
import QtQuick
import Raftarium.App
import Raftarium.Models
import Raftarium.Theme

Row {
    id: root

    required property Session session
    required property Caption caption
    required property var named
    property bool ruleOff: false
    property real room: 0  // the width of the header, in units

    spacing: Theme.gap

    TextLabel {
        anchors.verticalCenter: parent.verticalCenter
        visible: root.ruleOff
        text: qsTr("A rule may be disabled")
        color: Theme.color.danger
    }
    Chip {
        visible: root.named.includes("term")
        name: qsTr("term")
        value: root.caption.term
        dot: Theme.termFill(root.caption.term)
        widest: "000"
    }
    Chip {
        visible: root.named.includes("leader")
        name: qsTr("leader")
        value: root.caption.leader.length > 0 ? root.caption.leader : qsTr("none")
        isData: root.caption.leader.length > 0
        widest: qsTr("none")
    }
    Chip {
        visible: root.room > 900 && root.named.includes("commit")
        name: qsTr("commit")
        value: root.session.summary.commitIndex
        widest: "00000"
    }
    Chip {
        visible: root.room > 1060 && root.named.includes("revision")
        name: qsTr("revision")
        value: root.session.summary.revision
        widest: "00000"
    }
}
