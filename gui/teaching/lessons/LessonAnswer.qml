// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonAnswer shows one question in a lesson's results, with the chosen and the correct answer.
import QtQuick
import Raftarium.Lessons
import Raftarium.Theme

Row {
    id: root

    required property resultRow modelData
    readonly property bool skipped: modelData.chosenLetter.length === 0

    spacing: Theme.gap

    TextLabel {
        id: verdict
        width: 22 * Theme.u
        text: root.modelData.correct ? "✓" : root.skipped ? "–" : "✕"
        isData: true
        font.pixelSize: Theme.titleSize
        font.weight: Font.Bold
        color: root.modelData.correct ? Theme.color.accent : root.skipped ? Theme.color.dim : Theme.color.danger
    }
    Column {
        width: root.width - verdict.width - root.spacing

        WrappedLabel {
            text: root.modelData.question
        }
        WrappedLabel {
            text: {
                const result = root.modelData
                if (result.correct)
                    return result.correctText
                if (result.picks && !result.voted && root.skipped)
                    return qsTr("You made no prediction. The answer is %1.").arg(result.correctText)
                if (result.picks && !result.voted)
                    return qsTr("You answered %1. The answer is %2.").arg(result.pickedText).arg(result.correctText)
                const chose = result.voted ? qsTr("The class chose %1. The answer is %2: %3")
                    : qsTr("You chose %1. The answer is %2: %3")
                const sentence = !root.skipped ? chose.arg(result.chosenLetter)
                    : result.voted ? qsTr("The vote was tied. The answer is %1: %2")
                    : qsTr("You made no prediction. The answer is %1: %2")
                return sentence.arg(result.correctLetter).arg(result.correctText)
            }
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
