// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The mark sheet at the end of a lesson: each prediction beside what happened, then what is often believed.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Card {
    id: root

    required property LessonPlayer lessons
    property string savedAt
    readonly property var marks: lessons.marks
    readonly property int correct: marks.filter(mark => mark.right).length
    readonly property var following: lessons.next
    readonly property var lesson: lessons.current
    readonly property var beliefs: lesson.misconceptions ?? []

    Flickable {
        id: room
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: foot.top; margins: Theme.gapLarge }
        contentHeight: page.height
        clip: true
        interactive: contentHeight > height
        boundsBehavior: Flickable.StopAtBounds
        Column {
            id: page
            width: room.width
            spacing: Theme.gap
            TextLabel { objectName: "lessonEnd"; width: parent.width; text: qsTr("%1 of %2 correct").arg(root.correct).arg(root.marks.length); font.pixelSize: Theme.headingSize; font.weight: Font.DemiBold }
            TextLabel { width: parent.width; text: root.correct < root.marks.length ? qsTr("The questions you missed are worth a second look. Press ← to go back to them.") : qsTr("You predicted every outcome correctly."); quiet: true; wrapMode: Text.Wrap; elide: Text.ElideNone }
            Repeater {
                model: root.marks.filter(mark => !mark.review)
                LessonAnswer { required property var modelData; width: page.width; mark: modelData }
            }
            SectionTitle { topPadding: Theme.gap; text: qsTr("Review questions"); visible: root.marks.some(mark => mark.review) }
            Repeater {
                model: root.marks.filter(mark => mark.review)
                LessonAnswer { required property var modelData; width: page.width; mark: modelData }
            }
            SectionTitle { topPadding: Theme.gap; text: qsTr("Common misconceptions"); visible: root.beliefs.length > 0 }
            Repeater {
                model: root.beliefs
                Misconception { required property var modelData; width: page.width; belief: modelData }
            }
        }
    }
    Column {
        id: foot
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
        spacing: Theme.gap
        TextLabel { width: parent.width; visible: text.length > 0; text: root.savedAt.length > 0 ? qsTr("Saved as %1").arg(root.savedAt) : ""; wrapMode: Text.WrapAnywhere; quiet: true; font.pixelSize: Theme.smallSize; elide: Text.ElideNone }
        Row {
            width: parent.width
            spacing: Theme.gap
            Field { id: student; width: parent.width - save.width - Theme.gap; placeholderText: qsTr("your name"); font.family: Theme.sans; maximumLength: 80 }
            PushButton { id: save; objectName: "lessonSave"; text: qsTr("Save answers"); hint: qsTr("Save a text file in your Documents folder"); onClicked: root.savedAt = root.lessons.saveMarks(student.text) }
        }
        Row {
            anchors.right: parent.right
            spacing: Theme.gap
            PushButton { objectName: "lessonHandOut"; text: qsTr("Export handout…"); hint: qsTr("Export a web page, screenshots, the answers and the recording"); onClicked: root.lessons.handOutAsked() }
            PushButton { text: qsTr("Leave"); hint: qsTr("Return to your own cluster"); onClicked: root.lessons.leave() }
            PushButton {
                objectName: "lessonFollowing"
                visible: root.following.name !== undefined
                text: qsTr("Lesson %1").arg(root.following.label ?? "")
                hint: root.following.title ?? ""
                primary: true
                onClicked: root.lessons.open(root.following.name)
            }
        }
    }
}
