// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonChoices lists the choices of the current question in a column or a row.
// If the question is answered on the picture or typed, such choices are listed only once they matter, or for a vote.
pragma ComponentBehavior: Bound

import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Grid {
    id: root

    required property LessonPlayer lessons
    property bool horizontal: false
    readonly property bool counting: question.counting && !forAudience
    property bool forAudience: false  // visible totals would sway the class
    property int textSize: Theme.titleSize
    property real choicePadding: Theme.gap

    readonly property QuestionModel question: lessons.question
    readonly property bool asking: lessons.state === LessonPlayer.Asking
    readonly property bool selectable: asking && lessons.live.round === 0  // a live class chooses by voting
    readonly property int count: question.choices.count
    readonly property bool voting: counting || lessons.live.round > 0 || question.totalBefore + question.totalAfter > 0
    readonly property bool picking: question.pick.length > 0 && !voting
    readonly property int cellWidth: Math.floor((width - (columns - 1) * spacing) / columns)

    columns: !horizontal ? 1 : picking ? 3 : Math.max(1, count)
    spacing: Theme.gap

    PickPrompt {
        width: root.cellWidth
        visible: root.picking && root.asking
        lessons: root.lessons
        textSize: root.textSize
        editable: !root.forAudience
    }
    Repeater {
        model: root.question.choices

        LessonChoice {
            id: item

            required property int index
            required property choiceRow row

            width: root.cellWidth
            visible: !root.picking || !row.pickable || row.correct
                     || (row.chosen && !(root.asking && root.question.pick === "number" && !root.forAudience))
            lettered: !root.picking
            choice: row
            question: root.question
            selectable: root.selectable
            counting: root.counting && root.asking
            votesHidden: root.forAudience && root.asking
            textSize: root.textSize
            padding: root.choicePadding
            onPicked: root.question.choose(index)
            onVotesEdited: (afterDiscussion, votes) => root.question.setVotes(index, afterDiscussion, votes)
        }
    }
}
