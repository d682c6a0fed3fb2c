// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PuzzleGoals lists a puzzle's conditions and checks them off. If the next one is a question, its answers follow.
pragma ComponentBehavior: Bound

import QtQuick
import QtQuick.Templates as T
import Raftarium.Exercises
import Raftarium.Theme

Column {
    id: root

    required property PuzzlePlayer puzzle
    readonly property var goals: Array.from(puzzle.goals)

    spacing: Theme.gap

    Repeater {
        model: root.goals.length

        Row {
            id: line

            required property int index
            readonly property var goal: root.goals[index] ?? {text: "", reached: false}

            spacing: Theme.gap
            Accessible.role: Accessible.CheckBox
            Accessible.name: label.text
            Accessible.checked: goal.reached

            GoalMark {
                id: mark
                number: line.index + 1
                reached: line.goal.reached
                current: !reached && (root.goals[line.index - 1]?.reached ?? true)
            }
            WrappedLabel {
                id: label
                width: root.width - mark.width - line.spacing
                text: line.goal.text || qsTr("Hidden until you get there")
                isData: line.goal.text.length > 0
                quiet: !isData
            }
        }
    }
    Repeater {
        model: root.puzzle.answers

        T.Button {
            id: answer

            required property var modelData

            width: root.width
            implicitHeight: implicitContentHeight + 2 * padding
            padding: Theme.gap
            hoverEnabled: true
            text: modelData.text
            Accessible.name: text
            onClicked: root.puzzle.play(modelData.line)

            contentItem: WrappedLabel {
                text: answer.text
                isData: true
            }
            background: Rectangle {
                radius: Theme.radiusSmall
                color: answer.hovered ? Theme.color.hover : "transparent"
                border.width: answer.visualFocus ? 2 : 1
                border.color: answer.visualFocus ? Theme.color.accent : Theme.color.strongLine
            }
        }
    }
}
