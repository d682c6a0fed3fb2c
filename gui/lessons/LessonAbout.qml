// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a lesson teaches, and what a teacher needs for a class hour with it.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Theme

Rectangle {
    id: root

    required property var lesson  // a lessonRow
    signal begun(int step)

    color: Theme.color.sunken
    radius: Theme.radius

    Flickable {
        id: room
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: ways.top; margins: Theme.gapLarge }
        contentHeight: page.height
        clip: true
        interactive: contentHeight > height
        boundsBehavior: Flickable.StopAtBounds
        Column {
            id: page
            width: room.width
            spacing: Theme.gap
            TextLabel { width: parent.width; text: root.lesson.title ?? ""; font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold; wrapMode: Text.Wrap; elide: Text.ElideNone }
            TextLabel { width: parent.width; text: root.lesson.about ?? ""; font.pixelSize: Theme.titleSize; wrapMode: Text.Wrap; elide: Text.ElideNone }
            TextLabel { width: parent.width; text: qsTr("%1 min self-study · %2 questions").arg(root.lesson.minutes ?? 0).arg(root.lesson.questions ?? 0); quiet: true }
            SectionTitle { topPadding: Theme.gap; text: qsTr("Lesson plan"); visible: (root.lesson.plan ?? []).length > 0 }
            Repeater {
                model: Array.from(root.lesson.plan ?? [])
                Row {
                    id: part
                    required property var modelData
                    width: page.width
                    spacing: Theme.gap
                    TextLabel { id: minutes; width: 4 * Theme.bodySize; text: qsTr("%1 min").arg(part.modelData.minutes); color: Theme.color.accent }
                    TextLabel { width: parent.width - minutes.width - Theme.gap; text: part.modelData.text; wrapMode: Text.Wrap; elide: Text.ElideNone }
                }
            }
            SectionTitle { topPadding: Theme.gap; text: qsTr("Common misconceptions"); visible: (root.lesson.misconceptions ?? []).length > 0 }
            Repeater {
                model: Array.from(root.lesson.misconceptions ?? [])
                Misconception { required property var modelData; width: page.width; belief: modelData }
            }
        }
    }
    Row {
        id: ways
        anchors { right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
        spacing: Theme.gap
        PushButton {
            objectName: "lessonGoOn"
            visible: (root.lesson.leftAt ?? 0) > 1
            text: qsTr("Resume at step %1").arg(root.lesson.leftAt ?? 0)
            hint: qsTr("Replay the lesson up to the step where you left off, keeping your answers")
            onClicked: root.begun(root.lesson.leftAt)
        }
        PushButton { objectName: "lessonBegin"; text: qsTr("Start"); primary: true; onClicked: root.begun(1) }
    }
}
