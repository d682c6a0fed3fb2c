// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This part of the header says whether the rule is disabled, and why a click was ignored.
import QtQuick
import Raftarium.Laboratory
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property Laboratory laboratory
    required property Session session

    implicitHeight: title.implicitHeight
    TextLabel { id: title; text: qsTr("Break Raft"); font.weight: Font.DemiBold }
    TextLabel {
        objectName: "laboratoryHead"
        anchors.fill: notice
        visible: !notice.shown
        text: !root.laboratory.disablesRule ? qsTr("Real processes, all rules enabled")
            : root.laboratory.ruleEnabled ? qsTr("Real processes, rule enabled")
            : qsTr("Real processes, one rule disabled")
        color: root.laboratory.ruleEnabled || !root.laboratory.disablesRule ? Theme.color.dim : Theme.color.danger
    }
    LessonNotice {
        id: notice
        anchors { left: title.right; leftMargin: Theme.gapLarge; right: parent.right }
        session: root.session
    }
}
