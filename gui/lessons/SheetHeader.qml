// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This is the header of a lesson in sheet mode. It shows the title and a button to leave.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Item {
    id: root

    required property LessonPlayer lessons

    Row {
        anchors { left: parent.left; verticalCenter: parent.verticalCenter }
        spacing: Theme.gapLarge
        TextLabel { id: program; text: "Raftarium"; isData: true; font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold }
        TextLabel { anchors.baseline: program.baseline; objectName: "lessonTitle"; text: root.lessons.lesson.title; quiet: true; font.pixelSize: Theme.titleSize }
    }
    PushButton {
        objectName: "lessonLeave"
        anchors { right: parent.right; verticalCenter: parent.verticalCenter }
        text: qsTr("Leave ✕")
        hint: qsTr("Return to your own cluster")
        plain: true
        onClicked: root.lessons.leave()
    }
}
