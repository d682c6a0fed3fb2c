// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonChoice is one choice of a question. After the reveal, color and text mark the correct and the chosen answer.
// It uses no positioners, so its height is always up to date for LessonQuestion.fit().
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

SmoothRectangle {
    id: root

    required property choiceRow choice
    required property QuestionModel question
    required property bool selectable
    required property bool counting  // votes can be typed in
    property bool votesHidden: false
    property bool lettered: true
    property int textSize: Theme.titleSize
    property real padding: Theme.gap
    signal picked()
    signal votesEdited(bool afterDiscussion, int votes)

    readonly property bool missed: question.revealed && choice.chosen && !choice.correct
    readonly property bool highlighted: choice.chosen || choice.correct || activeFocus
    readonly property bool votesShown: counting || (!votesHidden && question.totalBefore + question.totalAfter > 0)
    readonly property bool secondShown: counting || question.totalAfter > 0
    readonly property real textBottom: verdict.y + (verdictText.length > 0 ? verdict.height : 0)
    readonly property bool votesStacked: width < 290 * Theme.u
        || (!counting && (!secondShown || textSize > Theme.smallSize))
    readonly property string verdictText: {
        if (missed && votesShown && question.chosenByClass)
            return qsTr("✕ the class’s choice")
        if (missed)
            return question.prediction ? qsTr("✕ your prediction") : qsTr("✕ your answer")
        if (!choice.correct)
            return ""
        if (question.prediction)
            return choice.chosen ? qsTr("✓ as you predicted") : qsTr("✓ actual result")
        return choice.chosen ? qsTr("✓ correct") : qsTr("✓ correct answer")
    }

    objectName: "lessonChoice" + choice.letter
    implicitHeight: padding + (!votesShown ? textBottom
        : secondShown ? secondVote.y + secondVote.height : firstVote.y + firstVote.height)
    radius: Theme.radiusSmall + 2
    color: choice.correct ? Theme.color.selection : area.containsMouse ? Theme.color.hover : Theme.color.sunken
    border.width: highlighted ? 2 : 1
    border.color: missed ? Theme.color.danger : highlighted ? Theme.color.accent : Theme.color.line
    opacity: question.revealed && !choice.correct && !choice.chosen && !votesShown ? 0.6 : 1
    activeFocusOnTab: selectable || activeFocus
    Accessible.role: Accessible.RadioButton
    Accessible.name: lettered ? choice.letter + ": " + choice.text : choice.text
    Accessible.description: verdictText
    Accessible.checked: choice.chosen
    Accessible.onCheckedChanged: if (choice.chosen) ScreenReader.announce(this, Accessible.name)
    Accessible.onPressAction: if (selectable) picked()
    Keys.onSpacePressed: picked()
    Keys.onReturnPressed: picked()

    MouseArea {
        id: area
        anchors.fill: parent
        visible: root.selectable
        hoverEnabled: true
        onClicked: root.picked()
    }
    SmoothRectangle {
        id: badge
        x: Math.max(root.padding, Theme.gap)
        y: root.padding
        width: Math.ceil(1.6 * root.textSize)
        height: width
        radius: Theme.radiusSmall
        color: root.choice.chosen ? (root.missed ? Theme.color.danger : Theme.color.accent) : "transparent"
        border.width: 1
        border.color: Theme.color.strongLine

        TextLabel {
            anchors.centerIn: parent
            text: root.lettered ? root.choice.letter : root.choice.chosen ? "•" : ""
            isData: true
            fixed: true
            font.weight: Font.DemiBold
            color: !root.choice.chosen ? Theme.color.text : root.missed ? Theme.color.onDanger : Theme.color.onAccent
        }
    }
    WrappedLabel {
        id: label
        x: badge.x + badge.width + Theme.gap
        y: root.padding + Math.max(0, (badge.height - height) / 2)
        width: root.width - x - badge.x
        text: root.choice.text
        font.pixelSize: root.textSize
    }
    WrappedLabel {
        id: verdict
        x: label.x
        y: root.padding + Math.max(label.height, badge.height)
        width: label.width
        visible: text.length > 0
        text: root.verdictText
        color: root.choice.correct ? Theme.color.accent : Theme.color.danger
        font.pixelSize: root.textSize > Theme.bodySize ? Theme.bodySize : Theme.smallSize
        font.weight: Font.DemiBold
    }
    LessonVotes {
        id: firstVote
        x: badge.x
        y: root.textBottom + Theme.gapSmall
        width: root.votesStacked ? root.width - 2 * x : (root.width - 2 * x - Theme.gapLarge) / 2
        visible: root.votesShown
        afterDiscussion: false
        votes: root.choice.votesBefore
        total: root.question.totalBefore
        latest: !root.secondShown
        textSize: root.textSize
        editable: root.counting
        onEdited: votes => root.votesEdited(false, votes)
    }
    LessonVotes {
        id: secondVote
        x: root.width - badge.x - width
        y: firstVote.y + (root.votesStacked ? firstVote.height + (root.counting ? Theme.gapSmall : 0) : 0)
        width: firstVote.width
        visible: root.votesShown && root.secondShown
        afterDiscussion: true
        votes: root.choice.votesAfter
        total: root.question.totalAfter
        textSize: root.textSize
        editable: root.counting
        onEdited: votes => root.votesEdited(true, votes)
    }
}
