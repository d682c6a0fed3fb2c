// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NameDialog asks for the name that goes into a student's submissions.
import QtQuick
import Raftarium.Exercises
import Raftarium.Theme

Dialog {
    id: root

    required property ExerciseRunner runner

    title: qsTr("What is your name?")
    body: runner.active
          ? qsTr("Your name is part of the recording, so the exercise starts over under the new name.")
          : qsTr("Enter your name, student ID or email address, whichever your course requires.")
    yes: runner.active ? qsTr("Start over") : qsTr("Start exercise")
    ready: field.text.trim().length > 0
    onOpened: {
        field.text = runner.student
        field.selectAll()
        field.forceActiveFocus()
    }
    onAccepted: runner.setStudent(field.text)
    onRejected: runner.cancelName()

    Field {
        id: field
        objectName: "studentName"
        width: parent.width
        maximumLength: 200
        placeholderText: qsTr("Name or student ID")
        onAccepted: root.accept()
    }
}
