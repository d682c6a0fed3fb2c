// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This part of the header shows the current lesson step, what the lesson is waiting for, and a button to leave.
import QtQuick
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property LessonPlayer lessons
    required property Session session
    readonly property int standing: lessons.standing

    implicitHeight: where.implicitHeight

    Row {
        id: where
        anchors.verticalCenter: parent.verticalCenter
        spacing: Theme.gap * 1.5
        TextLabel {
            objectName: "lessonTitle"
            // The step counter is always shown. Half of the remaining width goes to the status text.
            readonly property real room: root.width - steps.implicitWidth - Theme.gapLarge
            width: Math.min(implicitWidth, Math.max(room / 2, room - (waits.visible ? waits.implicitWidth + where.spacing : 0)))
            text: root.lessons.label.length > 0 ? qsTr("Lesson %1 · %2").arg(root.lessons.label).arg(root.lessons.title) : root.lessons.title
            font.weight: Font.DemiBold
        }
        TextLabel { id: steps; text: qsTr("step %1 of %2").arg(root.lessons.step).arg(root.lessons.steps); quiet: true }
        LessonDots {
            anchors.verticalCenter: parent.verticalCenter
            visible: !notice.shown && root.width > 760 * Theme.u
            step: root.lessons.step
            steps: root.lessons.steps
        }
        TextLabel {
            id: waits
            objectName: "lessonStanding"
            width: Math.max(0, Math.min(implicitWidth, root.width - x))
            visible: text.length > 0 && root.width > 420 * Theme.u
            text: root.standing === LessonPlayer.Returning ? qsTr("Replaying the lesson up to this step…")
                : root.standing === LessonPlayer.Working ? (root.lessons.lasting ? qsTr("Waiting for the cluster…") : "")
                : root.standing === LessonPlayer.Doing ? qsTr("Your turn")
                : root.standing === LessonPlayer.Earlier ? qsTr("Viewing the past")
                : root.standing === LessonPlayer.Failed ? qsTr("Not yet") : ""
            color: root.standing === LessonPlayer.Doing ? Theme.color.accent : Theme.color.warning
            font.weight: Font.DemiBold
        }
    }
    LessonNotice {
        id: notice
        anchors { left: where.right; leftMargin: Theme.gapLarge; right: parent.right; verticalCenter: parent.verticalCenter }
        session: root.session
    }
}
