// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CourseProgress says which items of the course the user has completed, and where an unfinished lesson resumes.
import QtQuick

QtObject {
    id: root

    property var lessons: []    // LessonRows
    property var completed: []  // the keys of other completed items

    readonly property var doneKeys: completed.concat(lessons.filter(row => row.done).map(row => `lesson/${row.name}`))

    function isDone(key: string): bool {
        return doneKeys.includes(key)
    }
    function countDone(keys: var): int {
        return Array.from(keys).filter(key => root.isDone(key)).length
    }
    // Returns the step's number as students see it, or 0 if the item starts from the beginning.
    function resumeStep(key: string): int {
        const row = lessons.find(one => `lesson/${one.name}` === key)
        const number = row ? row.numberOf(row.leftAt) : 0
        return number > 1 ? number : 0
    }
    // Returns the step of the lesson's file to start at.
    function startStep(key: string): int {
        return resumeStep(key) > 0 ? lessons.find(row => `lesson/${row.name}` === key).leftAt : 1
    }
    // Suggests an unfinished lesson, or else the first open item after the last completed lesson.
    function suggest(keys: var): string {
        const all = Array.from(keys)
        const after = all.map(key => key.startsWith("lesson/") && root.isDone(key)).lastIndexOf(true) + 1
        return all.find(key => root.resumeStep(key) > 0 && !root.isDone(key))
            ?? all.slice(after).concat(all).find(key => !root.isDone(key)) ?? all[0] ?? ""
    }
}
