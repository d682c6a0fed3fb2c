// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WindowMode says what the main window is being used for. Exactly one mode applies at a time.
import QtQuick
import Raftarium.App
import Raftarium.Exercises
import Raftarium.Laboratory
import Raftarium.Lessons

QtObject {
    id: root

    enum Kind {
        Free,       // the user's own cluster, or a recording
        Lesson,
        Sheet,      // a lesson that shows only its caption, the stage and the step buttons
        BreakRaft,
        Exercise,   // like Free, with a task panel
        Puzzle
    }

    property LessonPlayer lessons: null
    property Laboratory laboratory: null
    property PuzzlePlayer puzzle: null
    property bool exerciseActive: false

    readonly property int current: {
        if (laboratory?.active)
            return WindowMode.BreakRaft
        if (lessons?.active)
            return lessons.sheet ? WindowMode.Sheet : WindowMode.Lesson
        if (puzzle?.active)
            return WindowMode.Puzzle
        return exerciseActive ? WindowMode.Exercise : WindowMode.Free
    }
    readonly property bool inLesson: current === WindowMode.Lesson || current === WindowMode.Sheet
    // Free play on a copy of a lesson's cluster, while the lesson waits.
    readonly property bool onCopy: lessons?.suspended ?? false
    readonly property bool sheet: current === WindowMode.Sheet
    readonly property bool breakRaft: current === WindowMode.BreakRaft
    // In these modes a script decides what is shown, and the arrow keys step through it.
    readonly property bool guided: inLesson || current === WindowMode.BreakRaft
    readonly property bool inPuzzle: current === WindowMode.Puzzle
    // "keys" or "wal" while a lesson's step shows that workspace in place of the stage.
    readonly property string lessonWorkspace: inLesson ? lessons.workspace : ""
    // The header shows a title, and the user cannot leave for another workspace.
    readonly property bool titled: guided || inPuzzle
}
