// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonCaption is the band above the stage during a lesson. It normally keeps its height. If a hint or a question
// needs more room than that, it grows smoothly.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

CaptionFrame {
    id: root

    required property LessonPlayer lessons
    property bool showsQuestions: false  // there is no room for a question next to the stage
    property alias clusterEvent: caption.clusterEvent
    signal termClicked(string term)

    readonly property bool hasQuestion: showsQuestions && lessons.question.text.length > 0
                                        && !lessons.stuck
                                        && lessons.state !== LessonPlayer.Task
    readonly property real textHeight: Math.max(bodyHeight, caption.minimumHeight)
    readonly property real neededExtraHeight:
        Math.max(0, hasQuestion ? questionPage.height + 2 * questionPage.y - plainHeight : textHeight - bodyHeight)
    readonly property bool moving: extraHeight !== neededExtraHeight
    property real extraHeight: neededExtraHeight

    implicitHeight: plainHeight + Math.round(extraHeight)
    clip: moving

    Behavior on extraHeight {
        NumberAnimation {
            duration: 2 * Theme.moveMs
            easing.type: Easing.OutQuad
        }
    }
    CaptionText {
        id: caption
        objectName: "lessonCaption"
        x: root.sheet ? 0 : 1.5 * Theme.gapLarge
        y: (root.plainHeight - root.bodyHeight) / 2
        width: buttons.x - x - (buttons.width > 0 ? Theme.gapLarge : 0)
        height: root.textHeight
        visible: !root.hasQuestion
        lessons: root.lessons
        font.pixelSize: root.letters
        minimumPixelSize: root.width < 700 * Theme.u ? Theme.bodySize : Theme.titleSize
        font.weight: root.sheet ? Font.DemiBold : Font.Medium
        onTermClicked: term => root.termClicked(term)
    }
    Loader {
        id: questionPage
        x: Theme.gapLarge
        y: 1.25 * Theme.gap
        width: root.width - 2 * x
        active: root.hasQuestion
        // qmllint disable unqualified
        sourceComponent: InlineQuestion {
            captionSize: root.width < 900 * Theme.u ? Theme.titleSize : root.letters
            lessons: root.lessons
            onTermClicked: term => root.termClicked(term)
        }
        // qmllint enable unqualified
    }
    Row {
        id: buttons
        x: root.width - width - Theme.gapLarge
        y: (root.plainHeight - height) / 2
        spacing: Theme.gap

        PushButton {
            objectName: "lessonSolution"
            visible: root.lessons.state === LessonPlayer.Task && root.lessons.action.length === 0
            text: qsTr("Show me")
            primary: !root.lessons.stuck
            hint: qsTr("Show one possible solution")
            onClicked: root.lessons.showSolution()
        }
        PushButton {
            // With a rule disabled, the student handles single messages, and may drop one that the task needs.
            visible: root.lessons.stuck || (root.lessons.outdated && !root.hasQuestion)
                     || (root.lessons.state === LessonPlayer.Task
                         && (root.lessons.ruleDisabled || root.lessons.disturbed))
            primary: root.lessons.stuck
            text: qsTr("Reset this step")
            hint: qsTr("Start a new cluster and replay the lesson up to this step")
            onClicked: root.lessons.restartStep()
        }
        PushButton {
            objectName: "lessonAgain"
            visible: root.lessons.state === LessonPlayer.Failed && !root.lessons.disturbed
            text: qsTr("Keep waiting")
            onClicked: root.lessons.retry()
        }
    }
}
