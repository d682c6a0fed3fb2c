// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PuzzleResult says that a puzzle is solved and what that shows, or why the game cannot go on.
import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

Rectangle {
    id: root

    required property PuzzlePlayer puzzle
    readonly property color ink: puzzle.solved ? Theme.color.accent : Theme.color.danger

    objectName: "puzzleResult"
    visible: puzzle.solved || puzzle.failure.length > 0
    implicitHeight: texts.height + 3 * Theme.gap
    radius: Theme.radiusSmall
    color: Qt.alpha(ink, 0.12)
    border.width: 1
    border.color: ink
    Accessible.role: Accessible.AlertMessage
    Accessible.onNameChanged: ScreenReader.announce(this, Accessible.name)
    Accessible.name: heading.text

    Column {
        id: texts
        anchors.centerIn: parent
        width: parent.width - 3 * Theme.gap
        spacing: Theme.gapSmall

        WrappedLabel {
            id: heading
            text: !root.puzzle.solved ? qsTr("Not this way")
                : root.puzzle.showsSolution ? qsTr("That is one solution")
                : qsTr("✓ Solved in %n move(s)", "", root.puzzle.played.length)
            color: root.ink
            font.pixelSize: Theme.titleSize
            font.weight: Font.DemiBold
        }
        WrappedLabel {
            visible: text.length > 0
            text: root.puzzle.solved ? root.puzzle.point : root.puzzle.failure
            isData: true
        }
        WrappedLabel {
            visible: !root.puzzle.solved || root.puzzle.showsSolution
            text: root.puzzle.solved ? qsTr("To solve it yourself, click “Start over”.")
                                     : qsTr("Click “Undo” to try something else.")
            quiet: true
            font.pixelSize: Theme.smallSize
        }
    }
}
