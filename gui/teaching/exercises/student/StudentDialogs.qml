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
        id: kept

        property string file

        title: qsTr("Your last attempt was kept")
        body: qsTr("The exercise was closed before you saved a submission. You can submit this file: %1").arg(file)
        yes: qsTr("Copy path")
        cancelText: qsTr("Close")
        onAccepted: Clip.copy(file)
    }
    Connections {
        target: root.runner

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
