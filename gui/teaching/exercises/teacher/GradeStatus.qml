// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeStatus takes the place of the table while there are no grades: it shows the progress, or what to do next.
import QtQuick
import Raftarium.Exercises
import Raftarium.Theme
import Raftarium.Widgets

Card {
    id: root

    required property GradeBook book
    readonly property bool grading: book.state === GradeBook.Grading
    readonly property bool canceled: book.state === GradeBook.Canceled
    signal openRequested()

    function takeFocus() {
        action.forceActiveFocus()
    }

    Column {
        anchors.centerIn: parent
        width: Math.min(parent.width - 2 * Theme.gapLarge, 520 * Theme.u)
        spacing: Theme.gapLarge

        EmptyState {
            id: message
            width: parent.width
            title: root.grading ? qsTr("Grading…") : root.canceled ? qsTr("Grading was canceled")
                 : root.book.state === GradeBook.NoSubmissions ? qsTr("This folder has no submissions")
                 : qsTr("No submissions are open")
            text: root.canceled ? ""
                : !root.grading ? qsTr("Open the folder or zip archive that contains your students’ recordings.")
                : root.book.total > 0 ? qsTr("%1 of %n files", "", root.book.total).arg(root.book.done)
                : qsTr("Looking for recordings")
        }
        ProgressTrack {
            width: parent.width
            visible: root.grading
            fraction: root.book.done / Math.max(1, root.book.total)
            Accessible.name: message.title
        }
        PushButton {
            id: action
            anchors.horizontalCenter: parent.horizontalCenter
            primary: !root.grading
            text: root.grading ? qsTr("Cancel") : root.canceled ? qsTr("Grade again") : qsTr("Open submissions…")
            onClicked: {
                if (root.grading)
                    root.book.cancel()
                else if (root.canceled)
                    root.book.grade(root.book.path, root.book.exercise)
                else
                    root.openRequested()
            }
        }
    }
}
