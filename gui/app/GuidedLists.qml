// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// GuidedLists creates the lists of lessons and of Break Raft schedules when they are first opened.
import QtQuick
import Raftarium.Laboratory
import Raftarium.Lessons

Item {
    id: root

    required property LessonPlayer lessons   // may be null
    required property Laboratory laboratory  // may be null

    function openLessons() {
        lessonList.active = lessons !== null
        const list = lessonList.item as LessonList
        list?.open()
    }
    function openSchedules() {
        scheduleList.active = laboratory !== null
        const list = scheduleList.item as LaboratoryList
        list?.open()
    }

    Loader {
        id: lessonList
        active: false
        sourceComponent: LessonList { lessons: root.lessons }  // qmllint disable unqualified
    }
    Loader {
        id: scheduleList
        active: false
        sourceComponent: LaboratoryList { laboratory: root.laboratory }  // qmllint disable unqualified
    }
}
