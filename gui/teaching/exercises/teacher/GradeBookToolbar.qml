// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeBookToolbar names the graded folder and exercise, and has the grade book's buttons.
import QtQuick
import Raftarium.Exercises
import Raftarium.Files
import Raftarium.Models
import Raftarium.Theme

Item {
    id: root

    required property GradeBook book
    required property Rows builtIn

    function chooseSubmissions() {
        submissionsChooser.ask(book.path)
    }
    function assign(exercise: string) {
        book.grade(book.path, exercise)
    }

    implicitHeight: Theme.controlHeight

    TextLabel {
        id: heading
        height: parent.height
        text: qsTr("Grades")
        font.pixelSize: Theme.headingSize
        font.weight: Font.DemiBold
    }
    TextLabel {
        anchors.left: heading.right
        anchors.right: buttons.left
        anchors.margins: Theme.gapLarge
        height: parent.height
        text: root.book.path
        isData: true
        quiet: true
        elide: Text.ElideLeft
    }
    Row {
        id: buttons
        anchors.right: parent.right
        spacing: Theme.gap

        PushButton {
            id: exerciseButton
            width: Math.min(implicitWidth, 0.32 * root.width)
            enabled: root.book.state !== GradeBook.Empty
            leftPadding: Theme.gap
            rightPadding: Theme.gap
            text: qsTr("Exercise: %1 ▾").arg(root.book.exercise.length > 0 ? root.book.exerciseTitle : qsTr("Any"))
            hint: exerciseMenu.visible ? ""
                  : qsTr("Choose the assigned exercise. Recordings of other exercises then score 0.")
            onClicked: exerciseMenu.popup(exerciseButton, 0, exerciseButton.height)
        }
        PushButton {
            text: qsTr("Open…")
            onClicked: root.chooseSubmissions()
        }
        PushButton {
            enabled: root.book.state === GradeBook.Graded && !root.book.csv.busy
            primary: true
            text: qsTr("Export CSV…")
            onClicked: csvDialog.ask()
        }
        IconButton {
            text: "✕"
            hint: qsTr("Close (Esc). The grades are kept.")
            onClicked: root.book.close()
        }
    }
    ExerciseMenu {
        id: exerciseMenu
        exercises: root.builtIn
        ticked: [root.book.exercise]
        onExerciseChosen: name => root.assign(name)

        ExerciseMenu {
            title: qsTr("Puzzles")
            listsPuzzles: true
            exercises: root.builtIn
            ticked: exerciseMenu.ticked
            onExerciseChosen: name => root.assign(name)
        }
        MenuEntry {
            text: qsTr("Any built-in exercise")
            ticked: root.book.exercise.length === 0
            onTriggered: root.assign("")
        }
        MenuEntry {
            text: qsTr("Exercise file…")
            onTriggered: exerciseChooser.ask("")
        }
    }
    PathDialog {
        id: submissionsChooser
        title: qsTr("Open a folder or zip archive of submissions")
        yes: qsTr("Grade")
        wanted: [PathKind.Folder, PathKind.Other, PathKind.Recording, PathKind.Submissions]
        onChosen: path => root.book.grade(path, root.book.exercise)
    }
    PathDialog {
        id: exerciseChooser
        title: qsTr("Open an exercise file")
        onChosen: path => root.assign(path)
    }
    SaveDialog {
        id: csvDialog
        saver: root.book.csv
        title: qsTr("Export the grades")
    }
}
