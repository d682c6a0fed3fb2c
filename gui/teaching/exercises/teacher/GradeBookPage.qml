// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GradeBookPage covers the window with the teacher's grade book.
import QtQuick
import Raftarium.Exercises
import Raftarium.Models
import Raftarium.Theme
import Raftarium.Widgets

Item {
    id: root

    required property GradeBook book
    required property Rows builtIn
    readonly property bool graded: book.state === GradeBook.Graded

    function chooseSubmissions() {
        toolbar.chooseSubmissions()
    }
    function focusContent() {
        if (graded)
            grades.takeFocus()
        else
            status.takeFocus()
    }

    onGradedChanged: focusContent()

    FullWindowPage {
        objectName: "gradeBook"
        title: qsTr("Grades")
        visible: root.book.view === GradeBook.Table
        padding: Theme.gapLarge
        onOpened: root.focusContent()

        Item {
            anchors.fill: parent
            Keys.onEscapePressed: root.book.close()

            Column {
                id: top
                width: parent.width
                spacing: 1.5 * Theme.gap

                GradeBookToolbar {
                    id: toolbar
                    width: parent.width
                    book: root.book
                    builtIn: root.builtIn
                }
                ErrorBox {
                    width: parent.width
                    visible: text.length > 0
                    text: root.book.error.split("\n").slice(0, 4).join("\n")
                    retryText: qsTr("Close")
                    onAgain: root.book.showTable()
                }
                SaveStatus {
                    saver: root.book.csv
                }
                ClassOverview {
                    width: parent.width
                    visible: root.graded
                    table: root.book.table
                }
            }
            GradeList {
                id: grades
                anchors.fill: parent
                anchors.topMargin: top.height + top.spacing
                visible: root.graded
                book: root.book
            }
            GradeStatus {
                id: status
                anchors.fill: grades
                visible: !root.graded
                book: root.book
                onOpenRequested: root.chooseSubmissions()
            }
        }
    }
}
