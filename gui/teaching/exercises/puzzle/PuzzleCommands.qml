// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These commands make and take back the moves of a puzzle.
import QtQuick
import Raftarium.Exercises
import Raftarium.Widgets

CommandGroup {
    id: root

    required property PuzzlePlayer puzzle  // may be null
    readonly property string whyNoUndo: puzzle?.played.length > 0 ? "" : qsTr("You haven’t made a move yet.")

    function choiceFor(title: string, line: string): var {
        return {title, words: line, isData: true, run: () => puzzle.play(line)}
    }

    title: qsTr("Puzzle")
    when: puzzle?.ready ?? false

    Command {
        name: "puzzleMove"
        title: qsTr("Move")
        choices: () => Array.from(root.puzzle.moves.all, move => root.choiceFor(move.label, move.line))
    }
    Command {
        name: "puzzleAnswer"
        title: qsTr("Answer")
        choices: () => Array.from(root.puzzle.answers, answer => root.choiceFor(answer.text, answer.line))
    }
    Command {
        name: "puzzleUndo"
        title: qsTr("Undo")
        hint: qsTr("Take back the last move")
        keys: ["Ctrl+Z"]
        whyNot: root.whyNoUndo
        onTriggered: root.puzzle.undo()
    }
    Command {
        name: "puzzleStartOver"
        title: qsTr("Start over")
        whyNot: root.whyNoUndo
        onTriggered: root.puzzle.undoTo(0)
    }
    Command {
        name: "puzzleHint"
        title: qsTr("Hint")
        when: root.when && root.puzzle.hasMoreHints && !root.puzzle.solved && root.puzzle.failure.length === 0
        onTriggered: root.puzzle.showHint()
    }
    Command {
        name: "puzzleSolution"
        title: qsTr("Show a solution")
        hint: qsTr("Start over, and watch the best known moves")
        when: root.puzzle?.best > 0
        onTriggered: root.puzzle.showSolution()
    }
}
