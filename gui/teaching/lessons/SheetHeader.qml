// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This is the header of a lesson in sheet mode. It shows the title, notices, and buttons to export and to leave.
import QtQuick
import Raftarium.Lessons
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property LessonPlayer lessons
    required property Session session

    Row {
        id: titles
        anchors { left: parent.left; verticalCenter: parent.verticalCenter }
        spacing: Theme.gapLarge
        TextLabel {
            id: program
            text: "Raftarium"
            isData: true
            font.pixelSize: Theme.headingSize
            font.weight: Font.DemiBold
        }
        TextLabel {
            anchors.baseline: program.baseline
            objectName: "lessonTitle"
            text: root.lessons.lesson.title
            quiet: true
            font.pixelSize: Theme.titleSize
        }
    }
    LessonNotice {
        x: titles.width + Theme.gapLarge
        width: Math.max(0, share.x - x - Theme.gapLarge)
        anchors.verticalCenter: parent.verticalCenter
        session: root.session
    }
    ShareButton {
        id: share
        anchors.right: handout.visible ? handout.left : leave.left
        anchors.rightMargin: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        live: root.lessons.live
        plain: true
    }
    PushButton {
        id: handout
        objectName: "lessonHandOut"
        anchors.right: leave.left
        anchors.rightMargin: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        visible: root.lessons.state === LessonPlayer.Finished
        text: qsTr("Export handout…")
        hint: qsTr("Export a web page, screenshots, the answers and the recording")
        plain: true
        onClicked: root.lessons.handoutRequested()
    }
    PushButton {
        id: leave
        objectName: "lessonLeave"
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        text: qsTr("Leave ✕")
        hint: qsTr("Return to your own cluster")
        plain: true
        onClicked: root.lessons.leave()
    }
}
