// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ExerciseDialogs holds everything about exercises that covers the window: the student's dialogs and the grade book.
import QtQuick
import Raftarium.Exercises

Item {
    id: root

    property ExerciseRunner runner: null
    property GradeBook grades: null

    function openExerciseFile() {
        (student.item as StudentDialogs)?.chooseFile()
    }
    function openSubmissions() {
        if (!grades)
            return
        grades.showTable()
        if (grades.state === GradeBook.Empty)
            (teacher.item as GradeBookPage)?.chooseSubmissions()
    }

    // In Qt 6.4 a Loader rejects the components of a file with bound ids.
    // qmllint disable unqualified
    Loader {
        id: student
        active: root.runner !== null
        sourceComponent: StudentDialogs { runner: root.runner }
    }
    Loader {
        id: teacher
        active: root.runner !== null && root.grades !== null
                && (root.grades.view !== GradeBook.Closed || root.grades.state !== GradeBook.Empty)
        sourceComponent: GradeBookPage {
            book: root.grades
            builtIn: root.runner.builtIn
        }
    }
    // qmllint enable unqualified
}
