// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StudentDialogs holds the dialogs that can appear while no exercise is open.
import QtQuick
import Raftarium.Exercises
import Raftarium.Files
import Raftarium.Theme

Item {
    id: root

    required property ExerciseRunner runner
    readonly property bool needsName: runner.needsName

    function chooseFile() {
        chooser.ask("")
    }

    // Returns false, and asks the student, if points were earned since the last save.
    function confirmQuit(): bool {
        if (quitQuestion.confirmed || !runner.active || !runner.unsaved || runner.task.points === 0)
            return true
        quitQuestion.open()
        return false
    }

    onNeedsNameChanged: needsName ? name.open() : name.close()

    NameDialog {
        id: name
        runner: root.runner
    }
    PathDialog {
        id: chooser
        title: qsTr("Open an exercise file")
        onChosen: path => root.runner.open(path)
    }
    Dialog {
        id: failure
        title: qsTr("The exercise could not be run")
        cancelText: qsTr("Close")

        WrappedLabel {
            id: reason
            isData: true
            maximumLineCount: 12
            elide: Text.ElideRight
        }
    }
    Dialog {
        id: quitQuestion

        property bool confirmed: false

        objectName: "exerciseQuitQuestion"
        title: qsTr("Quit without saving a submission?")
        body: qsTr("You have points that no saved submission includes. The attempt will end, and is kept as %1")
                  .arg(root.runner.task.recording)
        yes: qsTr("Quit")
        onAccepted: {
            confirmed = true
            Qt.quit()
        }
    }
    Dialog {
        id: kept

        property string file

        title: qsTr("Your last attempt was kept")
        body: qsTr("The exercise was closed before you saved a submission. You can submit this file: %1").arg(file)
        yes: qsTr("Copy path")
        cancelText: qsTr("Close")
        onAccepted: Clip.copy(file)
    }
    // If something else replaces the exercise, the student has not been asked, and a lesson has no room for a notice.
    Later {
        id: replaced

        property bool leftOnPurpose: false

        onDue: if (!leftOnPurpose && !root.runner.active) kept.open()
    }
    Connections {
        target: root.runner

        function onClusterReady() {
            replaced.leftOnPurpose = false
        }
        function onLeft() {
            replaced.leftOnPurpose = true
        }
        function onAttemptKept(recording: string) {
            kept.file = recording
            if (root.runner.task.points > 0)
                replaced.ask()
        }
        function onFailed(text: string) {
            reason.text = text
            failure.open()
        }
        function onUnsavedAttemptFound(recording: string) {
            kept.file = recording
            kept.open()
        }
    }
}
