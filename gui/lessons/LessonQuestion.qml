// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The question of a lesson, beside the picture: first the prediction, then what happened beside it. A teacher may type in
// how many hands went up for each choice, before and after the class has talked.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Card {
    id: root

    required property LessonPlayer lessons
    readonly property bool asking: lessons.standing === LessonPlayer.Asking
    readonly property var asked: lessons.choices
    readonly property bool predicting: asked.some(choice => choice.seen)  // else it is a question of knowledge

    Flickable {
        id: room
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: foot.visible ? foot.top : parent.bottom; margins: Theme.gapLarge }
        contentHeight: page.height
        // The line that urges stands last, and is brought into view.
        onContentHeightChanged: if (root.lessons.urged) contentY = Math.max(0, contentHeight - height)
        clip: true
        interactive: contentHeight > height
        boundsBehavior: Flickable.StopAtBounds
        Column {
            id: page
            width: room.width
            spacing: Theme.gap
            Item {
                width: parent.width
                height: kind.height + Theme.gapSmall
                Rectangle {
                    id: kind
                    width: name.implicitWidth + 2 * Theme.gapLarge
                    height: Theme.bodySize * 1.8
                    radius: height / 2
                    color: Theme.color.selection
                    TextLabel {
                        id: name
                        anchors.centerIn: parent
                        text: root.asking ? (root.predicting ? qsTr("Predict") : qsTr("Question"))
                            : !root.lessons.revealed ? qsTr("Watch the cluster") : root.predicting ? qsTr("What happened") : qsTr("The answer")
                        font.weight: Font.DemiBold
                        color: Theme.color.accent
                    }
                }
                TextLabel {
                    anchors { right: parent.right; verticalCenter: kind.verticalCenter }
                    text: qsTr("question %1 of %2").arg(root.lessons.questionNumber).arg(root.lessons.questions)
                    quiet: true
                }
            }
            TextLabel {
                objectName: "lessonQuestion"
                width: parent.width
                text: root.lessons.question
                font.pixelSize: Math.round(1.18 * Theme.headingSize)
                font.weight: Font.DemiBold
                wrapMode: Text.Wrap
                elide: Text.ElideNone
                bottomPadding: Theme.gap
            }
            LessonChoices { id: choices; width: parent.width; lessons: root.lessons; open: true }
            TextLabel {
                width: parent.width
                visible: root.asking && (root.predicting || root.lessons.urged)
                text: root.lessons.urged ? qsTr("Choose an answer first, or press “Reveal” again to skip.") : qsTr("Nothing happens until you press “Reveal”.")
                onTextChanged: room.contentY = 0
                color: root.lessons.urged ? Theme.color.warning : Theme.color.dim
                wrapMode: Text.Wrap
                elide: Text.ElideNone
            }
        }
    }
    Row {
        id: foot
        anchors { right: parent.right; bottom: parent.bottom; margins: Theme.gapLarge }
        visible: root.asking
        spacing: Theme.gap
        PushButton {
            objectName: "lessonCount"
            text: qsTr("Count hands")
            checked: choices.counting
            hint: qsTr("Have the class vote, discuss and vote again, and enter the number of raised hands each time")
            onClicked: choices.counting = !choices.counting
        }
        PushButton { objectName: "lessonReveal"; text: qsTr("Reveal"); primary: true; hint: qsTr("→ or Page Down"); onClicked: root.lessons.reveal() }
    }
}
