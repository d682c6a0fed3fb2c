// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// InlineQuestion shows a lesson's question inside the caption band, with the choices in a row. It is used when the
// window has no room for LessonQuestion.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Column {
    id: root

    required property LessonPlayer lessons
    required property int captionSize
    signal termClicked(string term)

    spacing: Theme.gap

    Item {
        width: root.width
        height: Math.max(question.height, countHands.height)

        WrappedLabel {
            id: question
            objectName: "lessonQuestion"
            anchors.verticalCenter: parent.verticalCenter
            width: countHands.x - Theme.gapLarge
            text: root.lessons.question.text
            font.pixelSize: choices.asking ? root.captionSize : Theme.titleSize  // the answer needs the room later
            font.weight: Font.DemiBold
        }
        CountHandsButton {
            id: countHands
            x: root.width - width
            visible: choices.asking
        }
    }
    LessonChoices {
        id: choices
        width: root.width
        lessons: root.lessons
        horizontal: true
        counting: countHands.checked
        textSize: Theme.bodySize
        choicePadding: 0.75 * Theme.gap
    }
    CaptionText {
        width: root.width
        height: minimumHeight
        visible: text.length > 0
        lessons: root.lessons
        captionShown: root.lessons.state === LessonPlayer.Reading || root.lessons.announcing
        font.pixelSize: minimumPixelSize
        onTermClicked: term => root.termClicked(term)
    }
}
