// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Offers the opener and the first lesson to somebody who has never seen the app. It goes when it is answered, and does not come back.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Card {
    id: root

    required property LessonPlayer lessons
    signal tourAsked()
    readonly property var first: Array.from(lessons?.catalog.lessons ?? [])[0] ?? ({})

    objectName: "lessonOffer"
    border.color: Theme.color.accent
    Column {
        anchors { left: parent.left; right: parent.right; verticalCenter: parent.verticalCenter; margins: Theme.gap * 1.5 }
        spacing: Theme.gap
        TextLabel { width: parent.width; text: qsTr("New here? Start with a quick demo.") }
        Row {
            spacing: Theme.gap
            PushButton { objectName: "openerOffer"; small: true; primary: true; text: qsTr("Raft in two minutes"); onClicked: root.lessons.open("opener") }
            PushButton { small: true; text: qsTr("Lesson 1"); hint: root.first.title ?? ""; onClicked: root.lessons.open(root.first.name) }
            PushButton { small: true; text: qsTr("Tour"); hint: qsTr("Take a one-minute tour of the window"); onClicked: root.tourAsked() }
            PushButton { small: true; text: qsTr("Not now"); hint: qsTr("Lessons are in the ☰ menu."); onClicked: root.lessons.catalog.declineOffer() }
        }
    }
}
