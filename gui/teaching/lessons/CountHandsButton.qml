// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This button turns the entry of class votes on and off.
import Raftarium.Lessons
import Raftarium.Theme

PushButton {
    required property QuestionModel question

    objectName: "lessonCount"
    text: qsTr("Count hands")
    hint: qsTr("Have the class vote, discuss and vote again, and enter the number of raised hands each time")
    checked: question.counting
    onClicked: question.counting = !checked
}
